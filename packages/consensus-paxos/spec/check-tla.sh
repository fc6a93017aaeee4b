#!/usr/bin/env bash
# Runs TLC on every specification, compares the number of distinct states, and then checks that TLC finds each planted
# error. TLA is the class path of TLC (tla2tools.jar), which neither Debian nor npm has. Takes a few minutes, and needs
# Java 11 or newer.
set -euo pipefail
here="$(cd "$(dirname "$0")" && pwd)"
: "${TLA:?set TLA to the class path of TLC}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Prints TLC's report on one configuration in a folder.
tlc() {
  (cd "$1" && java -XX:+UseParallelGC -cp "$TLA" tlc2.TLC -workers "${WORKERS:-1}" -noGenerateSpecTE -metadir "$work/states" \
    -config "$2.cfg" "$3.tla" 2>&1) || true
}

# holds CONFIGURATION MODULE STATES
holds() {
  local report
  report=$(tlc "$here" "$1" "$2")
  if ! grep -q 'No error has been found' <<<"$report" || ! grep -q " $3 distinct states found" <<<"$report"; then
    echo "$report"
    echo "error: $1.cfg does not hold, or does not have $3 states" >&2
    exit 1
  fi
  echo "$1.cfg holds: $3 states"
}

# finds CONFIGURATION MODULE VIOLATED FILE TEXT PLANTED: replaces TEXT in FILE with PLANTED, and expects TLC to find that
# VIOLATED no longer holds.
finds() {
  local config=$1 module=$2 violated=$3 file=$4 text=$5 planted=$6 copy="$work/planted" before report
  rm -rf "$copy"
  mkdir "$copy"
  cp "$here"/*.tla "$here"/*.cfg "$copy"
  before=$(<"$copy/$file")
  if [ "${before/"$text"/}" = "$before" ]; then
    echo "error: $file no longer contains: $text" >&2
    exit 1
  fi
  printf '%s\n' "${before/"$text"/"$planted"}" >"$copy/$file"
  report=$(tlc "$copy" "$config" "$module")
  if ! grep -Eq "(Invariant|Action property|Temporal property) $violated |Temporal properties were violated" <<<"$report"; then
    echo "$report"
    echo "error: TLC did not find the planted error in $file: $planted" >&2
    exit 1
  fi
  echo "$config.cfg: $violated fails with '$planted'"
}

holds MCPaxosLive MCPaxos 3921
holds MCPaxos MCPaxos 185369
holds MCLogRepairLive LogRepair 710
holds MCLogRepair LogRepair 126584
holds Learning Learning 23675
holds FastPaxos FastPaxos 156990
holds MCEpochsRead MCEpochs 69544
holds MCEpochsWipe MCEpochs 13592
holds ForcedEnd ForcedEnd 16836

finds MCPaxos MCPaxos ProposedSafely Paxos.tla '\E Q \in Quorum : IsSafeAt(Q, b, v)' '\E a \in Acceptor : IsSafeAt({a}, b, v)'
finds MCPaxos MCPaxos ProposedSafely Paxos.tla 'm.votedBallot >= other.votedBallot' 'TRUE'
finds MCPaxos MCPaxos PromiseKept Paxos.tla '    /\ b >= promised[a]' ''
finds MCLogRepairLive LogRepair HolesClose LogRepair.tla '/\ proposed[s] # {}' '/\ proposed[s] # {} /\ decision[s] = Undecided'
finds MCLogRepair LogRepair ExecutedOnce LogRepair.tla 'number = highest[n][c] + 1' 'number >= highest[n][c]'
finds MCLogRepair LogRepair AcknowledgedIsKept LogRepair.tla 'highest[n][c] >= asked[c]' '\E s \in learned[n] : decision[s] = <<c, asked[c]>>'
finds Learning Learning Agreement Learning.tla 'Learn(n, m) == knows[m]' 'Learn(n, m) == row[m].value # None'
finds FastPaxos FastPaxos Agreement FastPaxos.tla 'a \notin Q \/ report[a].ballot = b' 'a \in Q /\ report[a].ballot = b'
finds FastPaxos FastPaxos Agreement FastPaxos.cfg 'FastSize = 3' 'FastSize = 2'
finds MCEpochsRead MCEpochs AnsweredIsHeld Epochs.tla 'IsSeal(log[e][i]) /\ e < MaxEpoch' 'IsSeal(log[e][i]) /\ e < MaxEpoch /\ i = Len(log[e])'
finds MCEpochsRead MCEpochs ReadsAreCurrent Epochs.tla 'epoch[n] > r.epoch /\ r.index >= End(r.epoch)' 'FALSE'
finds MCEpochsWipe MCEpochs DecisionsStay Epochs.tla '<<n, incarnation[n]>> \in Voters(e)' '\E v \in Voters(e) : v[1] = n'
finds ForcedEnd ForcedEnd SurvivorsKeepTheirWord ForcedEnd.cfg 'ByBallot = TRUE' 'ByBallot = FALSE'
