package toystore.db.ratis;

import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import toystore.db.log.ReplicatedLog;

/** A command that was submitted in this process. An empty command changes nothing. */
final class Submission implements Message {
  private final byte[] command;
  private final long term;
  private volatile boolean appended;

  /**
   * Creates a command that may be appended only in the given term, or in any term if {@code term}
   * is {@link ReplicatedLog#ANY_TERM}. See {@link ReplicatedLog#submit(byte[], long)}.
   */
  Submission(byte[] command, long term) {
    this.command = command;
    this.term = term;
  }

  boolean allows(long presentTerm) {
    return term == ReplicatedLog.ANY_TERM || term == presentTerm;
  }

  /**
   * Records that the entry may be in the Raft log from now on. The state machine calls this method
   * just before Ratis appends the entry.
   */
  void markAppended() {
    appended = true;
  }

  /**
   * Returns whether the Raft log may contain the entry. If the result is false, no member ever
   * applies the command.
   */
  boolean isAppended() {
    return appended;
  }

  @Override
  public ByteString getContent() {
    return UnsafeByteOperations.unsafeWrap(command);
  }

  /**
   * The result of applying a command. Ratis returns this object to the submitter in the same
   * process. Other processes receive only an empty message.
   */
  record Result(long index, Object value) implements Message {
    @Override
    public ByteString getContent() {
      return ByteString.EMPTY;
    }
  }
}
