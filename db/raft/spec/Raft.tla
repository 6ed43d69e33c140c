-------------------------------- MODULE Raft --------------------------------
(* The replicated log of this project: all steps, and what must always hold.
   docs/internals/design/replication.md describes the same protocol in words.    *)
EXTENDS Elections, Rejoin, ReadIndex

Init ==
  /\ member = [i \in Member |-> NewMember]
  /\ requests = {}
  /\ votes = {}
  /\ leaders = << >>
  /\ rejoin = Nobody
  /\ read = Nobody

(* The leader of each term is unique. *)
ElectionSafety == \A t \in DOMAIN leaders : Cardinality(leaders[t].names) = 1

(* If two logs have an entry with the same index and term, they are equal up to
   this entry.                                                                *)
LogMatching ==
  \A i, j \in Member :
    \A k \in 1 .. Min(Len(member[i].log), Len(member[j].log)) :
      member[i].log[k] = member[j].log[k] =>
        Prefix(member[i].log, k) = Prefix(member[j].log, k)

(* The leaders of all later terms have every committed entry. *)
LeaderCompleteness ==
  \A t, u \in DOMAIN leaders :
    t < u => IsPrefix(Prefix(leaders[t].log, leaders[t].commit), leaders[u].log)

(* Only members with every committed entry can win an election. *)
ElectableMembersAreComplete ==
  \A t \in DOMAIN leaders, i \in Member :
    LET committed == Prefix(leaders[t].log, leaders[t].commit)
        last(j)   == LastPosition(member[j].log)
    IN  Runs(i) /\ ~IsPrefix(committed, member[i].log) =>
          ~IsMajority({j \in Member : Runs(j) /\ IsUpToDate(last(i), last(j))})

(* No two members apply different entries at the same index. *)
StateMachineSafety ==
  \A i, j \in Member :
    LET k == Min(member[i].commit, member[j].commit)
    IN  Prefix(member[i].log, k) = Prefix(member[j].log, k)

(* Terms never decrease within a log, and a member knows all terms of its log. A
   member whose files violate this property does not start.                   *)
TermsInOrder ==
  \A i \in Member :
    LET log == member[i].log
    IN  /\ \A k \in 2 .. Len(log) : log[k - 1] <= log[k]
        /\ LastPosition(log).term <= member[i].term
=============================================================================
