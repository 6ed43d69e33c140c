------------------------------- MODULE Rejoin -------------------------------
(* A member that has lost its vote or its log rejoins the group under its old
   name, as the class MemberRejoin does for "toyctl heal". The comment of that
   class contains the proof that this is safe.                                *)
EXTENDS Recovery

VARIABLE rejoin  \* the rejoin that is in progress, or Nobody

(* What the member sent before the loss can still arrive. Responses to the
   process that has ended reach nobody.                                       *)
LoseFiles(i) ==
  /\ Runs(i)
  /\ member' = [member EXCEPT ![i] = [NewMember EXCEPT !.role = "lost"]]
  /\ requests' = {IF r.candidate = i THEN [r EXCEPT !.awaited = FALSE] ELSE r : r \in requests}
  /\ votes' = {v \in votes : v.request.candidate /= i}
  /\ UNCHANGED <<leaders, rejoin>>

(* The leader appends an entry that changes nothing. All other members run. *)
BeginRejoin(i, leader) ==
  LET term == member[leader].term
  IN  /\ ~Runs(i)
      /\ \A j \in Member \ {i} : Runs(j)
      /\ IsLeader(leader)
      /\ member' = [member EXCEPT ![leader] = WithLog(@, Append(@.log, term))]
      /\ leaders' = [leaders EXCEPT ![term].log = Append(@, term)]
      /\ rejoin' = [ member     |-> i,
                     leader     |-> leader,
                     leaderTerm |-> term,
                     entry      |-> Len(member[leader].log) + 1,
                     applied    |-> {},  \* the members that have applied the entry
                     term       |-> 0 ]  \* the highest term of these members
      /\ UNCHANGED <<requests, votes>>

(* Another member reports that it has applied this entry. *)
ReportApplied(j) ==
  /\ rejoin /= Nobody
  /\ j \notin rejoin.applied
  /\ Runs(j)
  /\ leaders[rejoin.leaderTerm].commit >= rejoin.entry
  /\ LastApplied(j) >= rejoin.entry
  /\ rejoin' = [rejoin EXCEPT !.applied = @ \union {j}, !.term = Max(@, member[j].term)]
  /\ UNCHANGED vars

(* All other members must have applied the entry, and the new state must contain
   it.                                                                        *)
CanRejoin(index) ==
  /\ rejoin.applied = Member \ {rejoin.member}
  /\ index >= rejoin.entry

(* The member fetches the state of the leader. It starts without log entries after
   this state, and with a vote for itself in the highest term.                *)
FinishRejoin(index) ==
  LET i   == rejoin.member
      log == Prefix(member[rejoin.leader].log, index)
  IN  /\ rejoin /= Nobody
      /\ index \in 0 .. LastApplied(rejoin.leader)
      /\ CanRejoin(index)
      /\ member' = [member EXCEPT ![i] =
           [NewMember EXCEPT !.term = Max(rejoin.term, TermAt(log, index)),
                             !.vote = i,
                             !.log = log,
                             !.synced = index,
                             !.commit = index]]
      /\ rejoin' = Nobody
      /\ UNCHANGED <<requests, votes, leaders>>
=============================================================================
