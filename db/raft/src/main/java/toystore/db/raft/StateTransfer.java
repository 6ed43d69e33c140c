package toystore.db.raft;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.db.log.Member;
import toystore.db.log.ReplicatedState;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.transport.RaftClient;

/**
 * Fetches the state machine's data from the leader, when the leader has deleted log entries that
 * this member needs. This is called installing a state, and it takes the role of Raft's
 * InstallSnapshot.
 *
 * <p>This class makes one attempt at a time. It does not retry a failed attempt, because the leader
 * repeats its {@code InstallState} request until this member has caught up.
 */
final class StateTransfer implements Closeable {
  private static final System.Logger LOG = System.getLogger(StateTransfer.class.getName());

  private final MemberState member;
  private final Consumer<LogPosition> onInstalled;
  private final ReplicatedState state;
  private final RaftClient client;
  private @Nullable Thread running;
  private @Nullable String source;
  private boolean interruptible;
  private boolean closed;

  /**
   * Creates a transfer that has not started.
   *
   * @param onInstalled called once the fetched state is durable, with the position of the last
   *     entry whose changes that state contains
   */
  StateTransfer(
      MemberState member,
      ReplicatedState state,
      RaftClient client,
      Consumer<LogPosition> onInstalled) {
    this.member = member;
    this.client = client;
    this.onInstalled = onInstalled;
    this.state = state;
  }

  /**
   * Starts to fetch the state of this leader, unless an earlier attempt is still running. Does not
   * block.
   */
  synchronized void startFrom(String leader) {
    if (running != null || closed) {
      return;
    }
    source = leader;
    interruptible = true;
    try {
      running =
          Thread.ofPlatform().daemon().name("install-from-" + leader).start(() -> install(leader));
    } catch (OutOfMemoryError e) {
      LOG.log(Level.WARNING, "cannot start a thread that fetches the state", e);
    }
  }

  /**
   * Cancels the running transfer, unless it fetches the state from this leader. A state from an
   * earlier leader may be too old: entries could be missing between that state and the start of the
   * new leader's log.
   */
  synchronized void cancelUnlessFrom(String leader) {
    Thread thread = running;
    if (thread != null && interruptible && !leader.equals(source)) {
      LOG.log(
          Level.INFO, "{1} leads instead of {0}: the state transfer is cancelled", source, leader);
      thread.interrupt();
    }
  }

  private void install(String leader) {
    try {
      LogPosition position = state.install(leader);
      stopInterrupts();
      // Report the new state even after a cancellation, because the entries that it contains must
      // not be applied again.
      onInstalled.accept(position);
      learnMembers();
    } catch (IOException e) {
      LOG.log(Level.INFO, "the state could not be fetched from " + leader, e);
    } catch (RuntimeException | Error e) {
      member.fail("cannot install the state of " + leader, e);
    } finally {
      ended();
    }
  }

  /**
   * Asks the other members for the group's member list, if this member does not know the list. That
   * is the case after this member has installed a state, or has joined a running group. Until
   * another member answers, this member starts no election.
   *
   * <p>This class calls the method after each successful transfer. The owner of this object must
   * also call it periodically.
   */
  void learnMembers() {
    LogPosition unknown = member.read(() -> member.raft().memberChanges().unknownMembersPosition());
    if (unknown == null) {
      return;
    }
    for (Member other : member.read(() -> member.raft().memberChanges().knownMembers())) {
      try {
        MemberHistory answer = client.membersAsOf(other, unknown);
        if (answer != null) {
          member.update(
              () -> member.requireUsable().memberChanges().membersLearned(unknown, answer));
          return;
        }
      } catch (IOException e) {
        LOG.log(Level.DEBUG, other.name() + " does not name the members of the group", e);
      }
    }
  }

  /**
   * Prevents {@link #cancelUnlessFrom} and {@link #close} from interrupting the thread of the
   * running transfer, and clears a pending interrupt. That thread is about to change the files of
   * the Raft log and to apply entries, and a cancellation must not interrupt this work.
   */
  private synchronized void stopInterrupts() {
    interruptible = false;
    var _ = Thread.interrupted();
  }

  private synchronized void ended() {
    running = null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (running != null && interruptible) {
      running.interrupt();
    }
  }
}
