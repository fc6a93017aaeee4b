/*
 * Which entries are executed (packages/log/src/entries/executed-entries.ts). The log is a single sequence. A node
 * offers up to three entries in each of two boots, several at a time. An offered entry may be decided at any time, in
 * any order, and more than once. After a seal, only the running process offers entries again. It has applied everything
 * up to the seal, and offers the entries that it has not seen executed. The table remembers at most one entry that was
 * overtaken, whereas the code remembers 64.
 *
 * Nothing is executed twice, and an entry that was passed over is never executed later, because callers may have been
 * told that it will not be.
 *
 * check-promela.sh runs this model and its planted errors: with -DPLANTED=1, an entry from an earlier boot is treated
 * as if it came from the latest one; with 2, a process offers an entry again in the next epoch although it was
 * executed; with 3, the table is forgotten in the middle of an epoch.
 */
#ifndef PLANTED
#define PLANTED 0
#endif

#define SLOTS 7

byte slot;
/* Whether the first epoch has ended. There are two epochs. */
bool isSealed;
/* The node's row: its latest boot, the highest number from that boot, and the number that was overtaken, or 0 if there
   is none. */
byte latest;
byte highest;
byte missing;
/* The node's boot, and the next number that it will use. */
byte boot = 1;
byte next = 1;
/* One bit for each boot and number: the entry may be decided, was executed, or was passed over. */
byte offered;
byte executed;
byte passed;

#define BIT(b, n) (1 << (((b) - 1) * 3 + (n) - 1))
#define OF_BOOT(b) (7 << (((b) - 1) * 3))

#define OFFER d_step { next <= 3 -> offered = offered | BIT(boot, next); next++ }

#define RESTART d_step { boot == 1 -> boot = 2; next = 1 }

#if PLANTED == 2
#define STILL_OPEN OF_BOOT(boot)
#else
#define STILL_OPEN (OF_BOOT(boot) & ~executed & ~passed)
#endif

#define SEAL d_step { slot < SLOTS && !isSealed -> \
    slot++; isSealed = true; latest = 0; highest = 0; missing = 0; offered = offered & STILL_OPEN }

#define EXECUTE(b, n) assert(!(executed & BIT(b, n))); assert(!(passed & BIT(b, n))); executed = executed | BIT(b, n)
#define PASS(b, n) passed = passed | (BIT(b, n) & ~executed)

#if PLANTED == 1
#define IS_EARLIER(b) false
#else
#define IS_EARLIER(b) (b < latest)
#endif

/* If several entries are overtaken, only the last one is remembered. */
#define APPLY(b, n) d_step { slot < SLOTS && (offered & BIT(b, n)) -> \
    slot++; \
    if :: b > latest -> latest = b; highest = 0; missing = 0 :: else fi; \
    if \
    :: IS_EARLIER(b) -> PASS(b, n) \
    :: else -> if \
        :: n > highest -> EXECUTE(b, n); missing = (n > highest + 1 -> n - 1 : missing); highest = n \
        :: n <= highest && n == missing -> EXECUTE(b, n); missing = 0 \
        :: else -> PASS(b, n) \
        fi \
    fi }

#if PLANTED == 3
#define FORGET d_step { latest > 0 -> latest = 0; highest = 0; missing = 0 }
#else
#define FORGET false
#endif

active proctype entries() {
end:
    do
    :: OFFER :: RESTART :: SEAL :: FORGET
    :: APPLY(1, 1) :: APPLY(1, 2) :: APPLY(1, 3) :: APPLY(2, 1) :: APPLY(2, 2) :: APPLY(2, 3)
    od
}
