package toystore.db.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * The state machine of one member of a replicated log. The log applies its committed entries to the
 * state machine in order, on one thread at a time. The state machine keeps the changes in memory
 * and writes them to its own storage later. After a restart, the log applies the entries after
 * {@link #recoveredPosition}.
 */
public interface ReplicatedState {
  /**
   * The position of the last log entry whose changes this state machine has restored from its
   * storage or fetched with {@link #install}. This method is called only before the log starts to
   * apply entries.
   */
  LogPosition recoveredPosition();

  /**
   * Applies one committed command and returns its result. The log passes the result unchanged to
   * the caller that submitted the command.
   *
   * <p>All members must reach the same state, so an implementation must not use a clock or a random
   * number. An exception halts the node, because a replica that cannot apply an entry must not
   * continue.
   *
   * <p>An implementation ignores an entry if {@link #install} has already fetched its changes.
   */
  Object apply(LogPosition position, byte[] command);

  /**
   * Advances the position of this state machine to the position of an entry without a command.
   * Never moves the position back.
   */
  void skip(LogPosition position);

  /**
   * Makes the changes of all applied entries durable. The future returns the position of the last
   * entry whose changes are durable. The log never deletes entries after this position.
   */
  CompletableFuture<LogPosition> persist();

  /**
   * Fetches missing changes from another member, and makes them durable. The log calls this method
   * if the leader has already deleted the log entries that this member needs. The method has the
   * role of the InstallSnapshot RPC in Raft §7, but it transfers only the missing changes. The
   * other member must send all changes that it has applied, including changes that it has not yet
   * written to its storage.
   *
   * @param leader the name of the member from which to fetch, usually the leader
   * @return the position of the last entry whose changes this state machine now contains
   * @throws IOException if the changes cannot be fetched now
   */
  LogPosition install(String leader) throws IOException;

  /**
   * Whether {@link #apply} might block now, because the storage of this state machine has fallen
   * behind the log.
   */
  default boolean applyMayBlock() {
    return false;
  }

  /**
   * Returns whether a command is a fence. A fence changes no data. It only marks a position in the
   * Raft log, for example the position at which a backup is made.
   */
  default boolean isFence(byte[] command) {
    return false;
  }
}
