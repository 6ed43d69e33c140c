package toystore.lab.simulation;

import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.TermLimit;
import toystore.db.raft.log.InMemoryEntryLog;

/**
 * Sends random Raft messages that no correct member would send, such as messages from an unknown
 * sender or with an impossible term. Checks that the receiver refuses each message and does not
 * change its state.
 */
final class ImpossibleMessages {
  private final Random random;
  private final SafetyChecker safety;

  ImpossibleMessages(Random random, SafetyChecker safety) {
    this.random = random;
    this.safety = safety;
  }

  /** Everything that a message can change in a member. */
  private record Snapshot(
      long term,
      Raft.Role role,
      @Nullable String leader,
      long commitIndex,
      long electionDeadline,
      PersistentState vote,
      LogPosition base,
      LogPosition lastLog) {
    static Snapshot of(SimulatedMember member) {
      Raft raft = member.raft();
      return new Snapshot(
          raft.term(),
          raft.role(),
          raft.leader(),
          raft.commitIndex(),
          raft.electionDeadline(),
          member.vote(),
          member.log().base(),
          raft.lastLog());
    }
  }

  /**
   * Sends one impossible message, and checks that the receiver refuses it.
   *
   * @param other the name of another member, which may be used as the sender of the message
   */
  void send(SimulatedMember receiver, String other, long now) {
    Snapshot before = Snapshot.of(receiver);
    Raft raft = receiver.raft();
    Object message =
        switch (random.nextInt(5)) {
          case 0 -> request(raft, random.nextBoolean() ? "stranger" : receiver.name(), any(), now);
          case 1 -> request(raft, other, impossibleTerm(raft), now);
          case 2 -> response(raft, other, now);
          case 3 -> voteWithEntriesOfLaterTerms(raft, other, now);
          default -> requestAgainstCommittedEntries(receiver, other, now);
        };
    Snapshot after = Snapshot.of(receiver);
    safety.require(
        after.equals(before),
        () -> receiver.name() + " has changed from " + before + " to " + after + " by " + message);
  }

  private long any() {
    return switch (random.nextInt(4)) {
      case 0 -> random.nextInt(100) - 1;
      case 1 -> Long.MAX_VALUE - random.nextInt(3);
      default -> random.nextLong();
    };
  }

  private long impossibleTerm(Raft raft) {
    return switch (random.nextInt(3)) {
      case 0 -> raft.term() + TermLimit.MAX_TERM_STEP + 1 + random.nextInt(3);
      case 1 -> Long.MAX_VALUE - random.nextInt(3);
      default -> Long.MIN_VALUE + random.nextInt();
    };
  }

  private LogPosition anyPosition() {
    return new LogPosition(any(), any());
  }

  private Object request(Raft raft, String sender, long term, long now) {
    return switch (random.nextInt(3)) {
      case 0 -> {
        List<LogEntry> entries = List.of(LogEntry.of(any(), any(), new byte[1]));
        yield append(raft, new AppendEntries(sender, term, anyPosition(), any(), entries), now);
      }
      case 1 -> notice(raft, new InstallNotice(sender, term, any()), now);
      default ->
          vote(raft, new RequestVote(sender, term, anyPosition(), random.nextBoolean()), now);
    };
  }

  private record InstallNotice(String leader, long term, long firstIndex) {}

  private Object notice(Raft raft, InstallNotice notice, long now) {
    safety.require(
        !raft.handleInstallState(notice.leader(), notice.term(), notice.firstIndex(), now),
        () -> "a member fetches a state after " + notice);
    return notice;
  }

  private Object append(Raft raft, AppendEntries request, long now) {
    AppendEntriesResponse response = raft.handleAppendEntries(request, now);
    safety.require(!response.success(), () -> "a member accepts " + request);
    return request;
  }

  private Object vote(Raft raft, RequestVote request, long now) {
    safety.require(
        !raft.handleRequestVote(request, now).voteGranted(), () -> "a member votes for " + request);
    return request;
  }

  private Object response(Raft raft, String follower, long now) {
    AppendEntriesResponse response =
        random.nextBoolean()
            ? new AppendEntriesResponse(impossibleTerm(raft), random.nextBoolean(), any())
            : new AppendEntriesResponse(
                raft.term(), true, raft.lastLog().index() + 1 + random.nextInt(3));
    safety.require(
        !raft.handleAppendEntriesResponse(follower, response, now),
        () -> "a leader accepts " + response);
    return response;
  }

  private Object voteWithEntriesOfLaterTerms(Raft raft, String candidate, long now) {
    long term = raft.term() + random.nextInt(3);
    LogPosition lastLog = new LogPosition(term + random.nextInt(3), raft.lastLog().index() + 1);
    return vote(raft, new RequestVote(candidate, term, lastLog, random.nextBoolean()), now);
  }

  private Object requestAgainstCommittedEntries(SimulatedMember receiver, String leader, long now) {
    Raft raft = receiver.raft();
    InMemoryEntryLog log = receiver.log();
    long first = Math.max(0, log.base().index());
    if (raft.commitIndex() < first) {
      return "no message";
    }
    long index = first + random.nextInt((int) (raft.commitIndex() - first) + 1);
    long otherTerm = log.termAt(index) + 1 + random.nextInt(3);
    long leaderTerm = raft.term() + random.nextInt(3);
    LogPosition conflict = new LogPosition(otherTerm, index);
    if (random.nextBoolean() || index == log.base().index()) {
      return append(raft, new AppendEntries(leader, leaderTerm, conflict, index, List.of()), now);
    }
    LogPosition prevLog = new LogPosition(log.termAt(index - 1), index - 1);
    List<LogEntry> entries = List.of(LogEntry.of(otherTerm, index, new byte[1]));
    return append(raft, new AppendEntries(leader, leaderTerm, prevLog, index, entries), now);
  }
}
