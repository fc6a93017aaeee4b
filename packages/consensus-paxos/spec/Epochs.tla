------------------------------- MODULE Epochs -------------------------------
(***************************************************************************)
(* (C) The log as a chain of epochs. Each epoch has an order of its own.   *)
(* Its first seal ends it, and names the voters of the next epoch.         *)
(* Whatever was decided above a seal is void. A voter is a node with one   *)
(* incarnation of its store.                                               *)
(*                                                                         *)
(* A round of consensus is one step: a majority of the epoch's voters that *)
(* take part in it decides the next index above everything that it has. So *)
(* if a store forgets entries and its node still votes, a decision         *)
(* changes.                                                                *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Node,
    Reader,         \* nodes that read
    Command,
    Founders,       \* the voters of epoch 1
    Successors,     \* sets of nodes that a seal may name
    MaxEpoch,
    MaxIndex,       \* of an epoch
    MaxWipe

Epoch == 1 .. MaxEpoch
Index == 1 .. MaxIndex
Seal == [voters : SUBSET (Node \X (0 .. MaxWipe))]
IsSeal(entry) == entry \notin Command

VARIABLES
    log,         \* Epoch -> the decided entries, by index
    held,        \* Node -> Epoch -> the indexes that its store has
    incarnation, \* Node -> how many times its store has been emptied
    epoch,       \* Node -> the last epoch of its chain. It takes part in that epoch if it has a vote there
    applied,     \* Node -> the index in that epoch up to which it has applied entries
    machine,     \* Node -> the commands that it has executed, in order
    answered,    \* the commands that some node has executed, so that a client may have been told
    read         \* Node -> the state of its current read

vars == <<log, held, incarnation, epoch, applied, machine, answered, read>>

Range(seq) == {seq[i] : i \in 1 .. Len(seq)}

(* The index of the first seal, which ends the epoch. 0 if there is none. *)
End(e) ==
    LET seals == {i \in 1 .. Len(log[e]) : IsSeal(log[e][i])}
    IN  IF seals = {} THEN 0 ELSE CHOOSE i \in seals : \A j \in seals : i <= j

Voters(e) == IF e = 1 THEN {<<n, 0>> : n \in Founders} ELSE log[e - 1][End(e - 1)].voters

(* The last slot before the epoch. *)
RECURSIVE Base(_)
Base(e) == IF e = 1 THEN 0 ELSE Base(e - 1) + End(e - 1)

IsOpen(e) == e = 1 \/ \E n \in Node : epoch[n] >= e

TakesPart(n, e) == epoch[n] = e /\ <<n, incarnation[n]>> \in Voters(e)

(* Only the smallest majorities count, because the other voters can learn. *)
IsQuorum(Q, e) ==
    /\ \A n \in Q : TakesPart(n, e)
    /\ Cardinality(Q) = Cardinality(Voters(e)) \div 2 + 1

NoRead == [step |-> "none"]

Init ==
    /\ log = [e \in Epoch |-> <<>>]
    /\ held = [n \in Node |-> [e \in Epoch |-> {}]]
    /\ incarnation = [n \in Node |-> 0]
    /\ epoch = [n \in Node |-> 1]
    /\ applied = [n \in Node |-> 0]
    /\ machine = [n \in Node |-> <<>>]
    /\ answered = {}
    /\ read = [n \in Node |-> NoRead]

Highest(S) == CHOOSE i \in S \cup {0} : \A j \in S : j <= i

Decide(e, Q, entry) ==
    /\ IsOpen(e)
    /\ IsQuorum(Q, e)
    /\ entry \notin Range(log[e])     \* LogRepair.tla covers repeated entries
    /\ LET i == Highest(UNION {held[n][e] : n \in Q}) + 1
       IN  /\ i <= MaxIndex
           /\ log' = [log EXCEPT ![e] = Append(SubSeq(@, 1, i - 1), entry)]
           /\ held' = [n \in Node |-> IF n \in Q THEN [held[n] EXCEPT ![e] = @ \cup {i}] ELSE held[n]]
    /\ UNCHANGED <<incarnation, epoch, applied, machine, answered, read>>

(* A node applies an entry of its own epoch or from a peer, but only when the entry is in the node's store. Likewise,
   the node applies a seal only when the chain that shows the epoch as sealed is in its store. *)
Apply(n) ==
    LET e == epoch[n]
        i == applied[n] + 1
    IN  /\ i <= Len(log[e])
        /\ \E m \in Node : i \in held[m][e]
        /\ held' = [held EXCEPT ![n][e] = @ \cup {i}]
        /\ IF IsSeal(log[e][i]) /\ e < MaxEpoch
           THEN /\ epoch' = [epoch EXCEPT ![n] = e + 1]
                /\ applied' = [applied EXCEPT ![n] = 0]
                /\ UNCHANGED <<machine, answered>>
           ELSE /\ applied' = [applied EXCEPT ![n] = i]
                /\ IF IsSeal(log[e][i]) \/ log[e][i] \in Range(machine[n]) THEN UNCHANGED <<machine, answered>>
                   ELSE /\ machine' = [machine EXCEPT ![n] = Append(@, log[e][i])]
                        /\ answered' = answered \cup {log[e][i]}
                /\ UNCHANGED epoch
        /\ UNCHANGED <<log, incarnation, read>>

(* A read that begins now has to see everything that has been answered so far. *)
Ask(n) ==
    /\ read[n].step = "none"
    /\ read' = [read EXCEPT ![n] = [step |-> "asked", due |-> answered]]
    /\ UNCHANGED <<log, held, incarnation, epoch, applied, machine, answered>>

(* A quorum of the epoch reports how far it has got. *)
Barrier(n, Q) ==
    LET e == epoch[n]
    IN  /\ read[n].step = "asked"
        /\ TakesPart(n, e)
        /\ IsQuorum(Q, e)
        /\ read' = [read EXCEPT ![n] =
                [step |-> "told", due |-> read[n].due, epoch |-> e, index |-> Highest(UNION {held[m][e] : m \in Q})]]
        /\ UNCHANGED <<log, held, incarnation, epoch, applied, machine, answered>>

Slot(n) == Base(epoch[n]) + applied[n]

(* A barrier at or above the seal proves nothing, because the next epoch may have answered more. *)
IsVoid(r, n) == epoch[n] > r.epoch /\ r.index >= End(r.epoch)

AskAgain(n) ==
    /\ read[n].step = "told"
    /\ IsVoid(read[n], n)
    /\ read' = [read EXCEPT ![n] = [step |-> "asked", due |-> read[n].due]]
    /\ UNCHANGED <<log, held, incarnation, epoch, applied, machine, answered>>

Read(n) ==
    /\ read[n].step = "told"
    /\ ~IsVoid(read[n], n)
    /\ Slot(n) >= Base(read[n].epoch) + read[n].index
    /\ read' = [read EXCEPT ![n] = [step |-> "read", due |-> read[n].due, seen |-> Range(machine[n])]]
    /\ UNCHANGED <<log, held, incarnation, epoch, applied, machine, answered>>

(* A store is lost. This happens only if the newest epoch that can decide still has a quorum without it. The node then
   learns from the beginning, without a vote. *)
Serving == Highest({e \in Epoch : IsOpen(e) /\ \E Q \in SUBSET Node : IsQuorum(Q, e)})

Wipe(n) ==
    /\ incarnation[n] < MaxWipe
    /\ \A m \in Node : incarnation[m] = 0
    /\ Serving > 0
    /\ \E Q \in SUBSET (Node \ {n}) : IsQuorum(Q, Serving)
    /\ incarnation' = [incarnation EXCEPT ![n] = @ + 1]
    /\ held' = [held EXCEPT ![n] = [e \in Epoch |-> {}]]
    /\ epoch' = [epoch EXCEPT ![n] = 1]
    /\ applied' = [applied EXCEPT ![n] = 0]
    /\ machine' = [machine EXCEPT ![n] = <<>>]
    /\ read' = [read EXCEPT ![n] = NoRead]
    /\ UNCHANGED <<log, answered>>

SealInto(e, Q, S) == e < MaxEpoch /\ Decide(e, Q, [voters |-> {<<n, incarnation[n]>> : n \in S}])

Next ==
    \/ \E e \in Epoch, Q \in SUBSET Node :
        \/ \E c \in Command : Decide(e, Q, c)
        \/ \E S \in Successors : SealInto(e, Q, S)
    \/ \E n \in Node :
        \/ Apply(n) \/ AskAgain(n) \/ Read(n) \/ Wipe(n)
        \/ n \in Reader /\ Ask(n)
        \/ \E Q \in SUBSET Node : Barrier(n, Q)

Spec == Init /\ [][Next]_vars

----------------------------------------------------------------------------
IsPrefix(short, long) == Len(short) <= Len(long) /\ \A i \in 1 .. Len(short) : short[i] = long[i]

(* All machines follow one history, whatever was decided above a seal. *)
OneOrder == \A m, n \in Node : Slot(m) <= Slot(n) => IsPrefix(machine[m], machine[n])

(* Every answered command is in some node's store. *)
AnsweredIsHeld ==
    \A c \in answered : \E e \in Epoch : \E i \in 1 .. Len(log[e]) :
        /\ log[e][i] = c
        /\ End(e) = 0 \/ i < End(e)
        /\ \E n \in Node : i \in held[n][e]

(* A linearizable read sees everything that was answered before it began. *)
ReadsAreCurrent == \A n \in Node : read[n].step = "read" => read[n].due \subseteq read[n].seen

DecisionsStay == [][\A e \in Epoch : IsPrefix(log[e], log'[e])]_vars
=============================================================================
