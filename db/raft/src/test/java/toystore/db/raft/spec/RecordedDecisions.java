package toystore.db.raft.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.db.raft.core.AppendEntries;
import toystore.db.raft.core.AppendEntriesResponse;
import toystore.db.raft.core.EntryLog;
import toystore.db.raft.core.LogEntry;
import toystore.db.raft.core.PersistentState;
import toystore.db.raft.core.Raft;
import toystore.db.raft.core.RequestVote;
import toystore.db.raft.core.RequestVoteResponse;
import toystore.db.raft.log.VoteFile;

/**
 * Records the decisions of the members of a group that runs with threads, connections and files. A
 * {@code ReplacingLoader} calls the methods of this class instead of those of {@link Raft}.
 *
 * <p>A member makes each decision while it holds its lock, and sends no message about the decision
 * before it releases the lock. The decision is recorded before that. So if one decision can affect
 * another one, also of another member, the trace contains both in this order.
 */
public final class RecordedDecisions {
  private static final Map<String, MemberProcess> PROCESSES = new ConcurrentHashMap<>();
  private static final ProtocolTrace TRACE = new ProtocolTrace();

  private RecordedDecisions() {}

  /** The process of a member. Its fields change only while its monitor is held. */
  private static final class MemberProcess {
    private final String member;
    private final EntryLog log;
    private final VoteFile voteFile;
    private boolean killed;

    /** What the member has been told about its log. */
    private long synced;

    private @Nullable AppendEntries unconfirmed;

    private MemberProcess(String member, EntryLog log, VoteFile voteFile) {
      this.member = member;
      this.log = log;
      this.voteFile = voteFile;
      this.synced = log.lastIndex();
    }

    private synchronized <T> T decide(Raft raft, Supplier<T> decision) {
      if (killed) {
        throw new UncheckedIOException(new IOException("the test has killed this member"));
      }
      T decided = decision.get();
      record(raft.role(), raft.commitIndex());
      return decided;
    }

    private synchronized void kill() {
      killed = true;
    }

    private void record(Raft.Role role, long commitIndex) {
      synchronized (TRACE) {
        TRACE.observe(
            member,
            new ProtocolTrace.ObservedState(
                readVote(), log, synced, role, commitIndex, unconfirmed));
      }
    }

    private PersistentState readVote() {
      try {
        return voteFile.read();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Records the state of a member that is about to start with these files. */
  public static void start(String member, EntryLog log, VoteFile voteFile) {
    MemberProcess process = new MemberProcess(member, log, voteFile);
    PROCESSES.put(member, process);
    process.record(Raft.Role.FOLLOWER, log.base().index());
  }

  /** The member makes no decision after this call. Its files stay as they are. */
  public static void kill(String member) {
    process(member).kill();
  }

  /** The trace of all decisions until now. */
  public static String trace() {
    synchronized (TRACE) {
      return TRACE.toString();
    }
  }

  private static MemberProcess process(String member) {
    return Objects.requireNonNull(PROCESSES.get(member), member);
  }

  private static MemberProcess process(Raft raft) {
    return process(raft.preVoteRequest().candidate());
  }

  private static <T> T record(Raft raft, Supplier<T> decision) {
    return process(raft).decide(raft, decision);
  }

  private static void recordChange(Raft raft, Runnable decision) {
    var _ =
        record(
            raft,
            () -> {
              decision.run();
              return raft;
            });
  }

  // The methods of the class Raft that change the state of a member

  public static void observeTerm(Raft raft, long term, long now) {
    recordChange(raft, () -> raft.observeTerm(term, now));
  }

  /** A killed member must be able to step down, because a test closes it. */
  public static void stepDown(Raft raft, long now, long notBefore) {
    if (process(raft).killed) {
      raft.stepDown(now, notBefore);
    } else {
      recordChange(raft, () -> raft.stepDown(now, notBefore));
    }
  }

  public static RequestVote startElection(Raft raft, long now) {
    return record(raft, () -> raft.startElection(now));
  }

  public static void becomeLeader(Raft raft, long term, long now) {
    recordChange(raft, () -> raft.becomeLeader(term, now));
  }

  public static RequestVoteResponse handleRequestVote(Raft raft, RequestVote request, long now) {
    return record(raft, () -> raft.handleRequestVote(request, now));
  }

  public static LogEntry propose(Raft raft, byte[] command) {
    return record(raft, () -> raft.propose(command));
  }

  public static void logSynced(Raft raft, long index) {
    MemberProcess process = process(raft);
    recordChange(
        raft,
        () -> {
          process.synced = Math.min(index, process.log.lastIndex());
          raft.logSynced(index);
        });
  }

  public static AppendEntriesResponse handleAppendEntries(
      Raft raft, AppendEntries request, long now) {
    MemberProcess process = process(raft);
    return record(
        raft,
        () -> {
          long kept = lastAgreeing(process.log, request);
          AppendEntriesResponse response = raft.handleAppendEntries(request, now);
          if (response.success()) {
            process.synced = Math.min(process.synced, kept);
            process.unconfirmed = request;
          }
          return response;
        });
  }

  /** The index of the last entry that a member keeps if it accepts a request. */
  private static long lastAgreeing(EntryLog log, AppendEntries request) {
    for (LogEntry entry : request.entries()) {
      if (entry.index() <= log.lastIndex()
          && entry.index() > log.base().index()
          && log.termAt(entry.index()) != entry.term()) {
        return entry.index() - 1;
      }
    }
    return log.lastIndex();
  }

  public static AppendEntriesResponse confirmDurable(
      Raft raft, AppendEntries request, AppendEntriesResponse response, long syncedIndex) {
    MemberProcess process = process(raft);
    return record(
        raft,
        () -> {
          process.synced = Math.max(process.synced, Math.min(syncedIndex, process.log.lastIndex()));
          process.unconfirmed = null;
          return raft.confirmDurable(request, response, syncedIndex);
        });
  }

  public static boolean handleInstallState(
      Raft raft, String sender, long term, long firstIndex, long now) {
    return record(raft, () -> raft.handleInstallState(sender, term, firstIndex, now));
  }

  public static boolean handleAppendEntriesResponse(
      Raft raft, String follower, AppendEntriesResponse response, long now) {
    return record(raft, () -> raft.handleAppendEntriesResponse(follower, response, now));
  }
}
