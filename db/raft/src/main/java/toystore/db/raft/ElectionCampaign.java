package toystore.db.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogSettings;
import toystore.db.log.Member;
import toystore.db.log.patience.Patience;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.transport.RaftClient;

/** Runs the elections in which this member is the candidate, one at a time. */
final class ElectionCampaign {
  /** When the member may request pre-votes again. */
  enum NextAttempt {
    /**
     * The member may retry without waiting for another election timeout. No other member has
     * responded, possibly because the other members are still starting.
     */
    SOON,

    AFTER_ELECTION_TIMEOUT
  }

  private final MemberState member;
  private final Raft raft;
  private final RaftClient client;
  private final CommandSubmitter submitter;
  private final long waitNanos;
  private final Patience patience;

  /** The members whose votes are counted in the current election. */
  private MemberList voters;

  ElectionCampaign(
      MemberState member, RaftClient client, CommandSubmitter submitter, LogSettings settings) {
    this.member = member;
    this.raft = member.raft();
    this.client = client;
    this.submitter = submitter;
    this.voters = raft.members();
    this.waitNanos = settings.electionTimeoutMax().toNanos();
    this.patience = settings.patience();
  }

  /**
   * Requests pre-votes, and runs an election only if a majority grants them. An election that this
   * member cannot win would raise the term unnecessarily.
   *
   * @param othersMayBeStarting whether the other members may still be starting, and so may not be
   *     listening yet
   * @return {@link NextAttempt#SOON} if the other members may be starting and none of them has
   *     responded
   */
  synchronized NextAttempt runWithPreVote(boolean othersMayBeStarting) {
    RequestVote preVote =
        member.read(() -> {
          voters = raft.members();
          return raft.preVoteRequest();
        });
    if (!member.read(raft::mayLead)) {
      finish(preVote, List.of(), false);
      return NextAttempt.AFTER_ELECTION_TIMEOUT;
    }
    List<RequestVoteResponse> responses = requestVotes(preVote);
    if (isMajority(responses)) {
      run(preVote.term() - 1, false);
    } else if (othersMayBeStarting && responses.isEmpty()) {
      return NextAttempt.SOON;
    } else {
      finish(preVote, responses, false);
    }
    return NextAttempt.AFTER_ELECTION_TIMEOUT;
  }

  /**
   * Runs an election at once, even if this member currently has a leader. Call this method if the
   * leader has asked for an election, or if the leader's process has ended.
   */
  synchronized void runWithoutPreVote() {
    run(member.read(raft::term), true);
  }

  /** Runs an election if this member's term still equals {@code expectedTerm}. */
  private void run(long expectedTerm, boolean evenWithLeader) {
    RequestVote request = start(expectedTerm, evenWithLeader);
    if (request != null) {
      List<RequestVoteResponse> responses = requestVotes(request);
      finish(request, responses, isMajority(responses));
    }
  }

  /**
   * Makes this member a candidate, and returns its request for votes. Returns null if this member
   * may not become a candidate.
   */
  private @Nullable RequestVote start(long expectedTerm, boolean evenWithLeader) {
    return member.decide(() -> {
      long now = System.nanoTime();
      voters = raft.members();
      return !member.isUsable()
              || raft.term() != expectedTerm
              || raft.role() == Raft.Role.LEADER
              || !raft.mayLead()
              || (!evenWithLeader && raft.electionDeadline() - now > 0)
          ? null
          : raft.startElection(now);
    });
  }

  /** Requests a pre-vote from a member. A pre-vote changes neither a term nor a vote. */
  RequestVoteResponse requestPreVote(Member voter) throws IOException {
    return client.requestVote(voter, member.read(raft::preVoteRequest));
  }

  private boolean isMajority(List<RequestVoteResponse> responses) {
    long votes = responses.stream().filter(RequestVoteResponse::voteGranted).count();
    return 2 * (votes + (voters.contains(member.name()) ? 1 : 0)) > voters.size();
  }

  /**
   * Requests a vote from each other member, and returns the responses. Stops waiting when this
   * member has a majority, when all requests have completed, or when the timeout expires.
   */
  private List<RequestVoteResponse> requestVotes(RequestVote request) {
    List<Member> others =
        voters.members().stream().filter(voter -> !voter.name().equals(member.name())).toList();
    BlockingQueue<Optional<RequestVoteResponse>> received = new LinkedBlockingQueue<>();
    for (Member other : others) {
      client
          .requestVoteAsync(other, request)
          .whenComplete((response, e) -> received.add(Optional.ofNullable(response)));
    }
    List<RequestVoteResponse> responses = new ArrayList<>();
    long deadline =
        System.nanoTime()
            + Math.min(
                waitNanos + patience.extraNanos(),
                TimeUnit.MILLISECONDS.toNanos(client.timeoutMs()));
    try {
      for (int i = 0; i < others.size() && !isMajority(responses); i++) {
        Optional<RequestVoteResponse> next =
            received.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (next == null) {
          break;
        }
        next.ifPresent(responses::add);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("an election must not be interrupted", e);
    }
    return responses;
  }

  /**
   * Ends an election, or ends a pre-vote in which this member got no majority.
   *
   * @param won whether this member has won the election; false after a pre-vote
   */
  private void finish(RequestVote request, List<RequestVoteResponse> responses, boolean won) {
    boolean leads =
        member.decide(() -> {
          long now = System.nanoTime();
          responses.forEach(response -> raft.observeTerm(response.term(), now));
          if (won) {
            raft.becomeLeader(request.term(), now);
          } else {
            raft.electionFailed(now);
          }
          return raft.role() == Raft.Role.LEADER;
        });
    LeaderState leader = member.leaderState();
    if (leads && leader != null) {
      submitter.replicate(leader);
    }
  }
}
