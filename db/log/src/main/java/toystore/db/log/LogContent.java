package toystore.db.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The persistent Raft state of one member (its term, its vote and its entries), in a form that
 * every engine can store. {@link LogConversion} uses it to move a member to another engine.
 *
 * @param term the highest term that the member has seen
 * @param votedFor the name of the member for which this member has voted in that term, or null
 * @param base the position before the first entry
 * @param entries the entries after {@code base}
 */
public record LogContent(
    long term, @Nullable String votedFor, LogPosition base, EntrySource entries) {

  /** The entries of a log on disk. */
  @FunctionalInterface
  public interface EntrySource {
    /**
     * Passes the entries to the receiver in order. Stops early if the receiver returns false.
     *
     * @throws IOException if the entries cannot be read, or if the receiver throws it
     */
    void readTo(EntryReceiver receiver) throws IOException;
  }

  /** Receives the entries of a log. */
  @FunctionalInterface
  public interface EntryReceiver {
    /**
     * Receives one entry.
     *
     * @param command the command of the entry, which is empty if the entry changes no state
     * @return whether the receiver wants the next entry
     */
    boolean receive(LogPosition position, byte[] command) throws IOException;
  }
}
