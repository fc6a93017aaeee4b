#!/usr/bin/env bash
# Checks every state of each .pml file in this folder with spin, and then checks that spin finds each planted error.
# Takes about 15 seconds, and needs a C compiler. Uses the spin that SPIN names, or the one on the PATH, or Debian's
# package, which it downloads once into the user's cache folder, without root rights.
set -euo pipefail
here="$(cd "$(dirname "$0")" && pwd)"

works() { "$1" -V 2>/dev/null | grep -q '^Spin Version'; }

download() {
  local cache=$1 work apt
  mkdir -p "$cache"
  work=$(mktemp -d "$cache/download-XXXXXX")
  apt=(-q "-oDir::State=$work" "-oDir::State::lists=$work/lists" "-oDir::State::status=/var/lib/dpkg/status" "-oDir::Cache=$work"
    "-oDir::Cache::archives=$work/archives" "-oDebug::NoLocking=1" "-oAPT::Sandbox::User=$(id -un)")
  mkdir -p "$work/lists/partial" "$work/archives/partial" "$work/unpacked"
  # The folder is moved into place when it is complete, so that no other process uses an incomplete one.
  (cd "$work/archives" && apt-get "${apt[@]}" update && apt-get "${apt[@]}" download spin && dpkg -x spin_*.deb "$work/unpacked") >&2 || true
  [ -x "$work/unpacked/usr/bin/spin" ] && [ ! -e "$cache/spin" ] && mv "$work/unpacked" "$cache/spin" || true
  rm -rf "$work"
}

find_spin() {
  local cache="${XDG_CACHE_HOME:-$HOME/.cache}/synod"
  local kept="$cache/spin/usr/bin/spin"
  for candidate in "${SPIN:-spin}" "$kept"; do
    if works "$candidate"; then echo "$candidate"; return; fi
    if [ -n "${SPIN:-}" ]; then echo "error: SPIN is set to $SPIN, which does not answer -V" >&2; return 1; fi
  done
  if command -v apt-get >/dev/null && command -v dpkg >/dev/null; then download "$cache"; fi
  if works "$kept"; then echo "$kept"; return; fi
  echo "error: spin is not installed and could not be downloaded: run apt-get install spin (Debian), or set SPIN to its path" >&2
  return 1
}

spin=$(find_spin)
compiler=${CC:-cc}
command -v "$compiler" >/dev/null || { echo "error: spin needs a C compiler: run apt-get install gcc, or set CC" >&2; exit 1; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# verify MODEL PLANTED: prints spin's report. PLANTED is the number of the error to plant, or 0 for none.
verify() {
  "$spin" -DPLANTED="$2" -a "$here/$1" >/dev/null
  # Optimizing would take longer than it saves.
  "$compiler" -O0 -DSAFETY -DNOREDUCE -o pan pan.c
  ./pan -m100000 -n
}

count_states() { sed -n 's/^ *\([0-9]*\) states, stored.*/\1/p' <<<"$1"; }

# check MODEL STATES PLANTED_ERRORS WHAT_HOLDS
check() {
  local model=$1 expected=$2 errors=$3 holds=$4 report planted
  report=$(verify "$model" 0)
  if ! grep -q 'errors: 0$' <<<"$report" || grep -qi 'max search depth too small' <<<"$report" || [ "$(count_states "$report")" != "$expected" ]; then
    echo "$report"
    echo "error: $model has errors, or does not have $expected states" >&2
    exit 1
  fi
  echo "$model: $expected states: $holds"
  for ((planted = 1; planted <= errors; planted++)); do
    report=$(verify "$model" "$planted")
    if ! grep -q 'errors: 1$' <<<"$report"; then
      echo "$report"
      echo "error: planted error $planted of $model was not found" >&2
      exit 1
    fi
    echo "$model: planted error $planted was found after $(count_states "$report") states"
  done
}

check paxos.pml 185369 3 'no two values are chosen'
check learning.pml 265930 2 'no two machines are given different values, whatever a crash forgets'
check recovering.pml 249690 3 'no two values are chosen, although a store was set back'
check fast-paxos.pml 54389 2 'no two values are chosen, although proposers collide'
check executed.pml 10842 3 'nothing is executed twice, and an entry that was passed over is never executed'
