package toystore.db.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.db.log.tls.PeerIdentity;
import toystore.db.raft.core.MemberHistory;
import toystore.db.raft.core.MemberList;
import toystore.db.raft.core.MemberListCodec;

/**
 * The first message that a member sends on each connection that it opens. The receiver closes the
 * connection if the sender is not another member of its group, or if the sender meant to reach a
 * different member.
 *
 * <p>The greeting contains two member lists: the members with which the sender's group was created,
 * and the current members. A receiver refuses a sender whose group was created with different
 * members, because majorities of two different lists may have no member in common.
 *
 * <p>The greeting contains the receiver's name because a member's address in the settings may be
 * wrong. If the receiver did not check this name, a leader could reach the same follower under two
 * names, and count that follower's acknowledgements twice.
 *
 * @param group the id of the sender's group
 * @param members the sender's first and last member lists
 * @param sender the name of the sender
 * @param receiver the name of the member that the sender wants to reach
 */
record Greeting(UUID group, MemberHistory members, String sender, String receiver) {
  /**
   * The first four bytes of a greeting: the letters "TOY", followed by one byte with the version of
   * this protocol.
   */
  private static final int PROTOCOL = 0x544f5904;

  private static final int VERSION_BITS = 8;

  /**
   * The maximum size of the encoded member lists in a greeting, in bytes. This is enough for a
   * hundred members.
   */
  private static final int MAX_LIST_BYTES = 30_000;

  /** How long a member waits for a greeting. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Signals that a member has refused a greeting. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String sender;

    RefusedException(String sender, String reason) {
      super(reason);
      this.sender = sender;
    }

    /**
     * Returns the name of the refused sender. The name is empty if the greeting has another
     * protocol version.
     */
    String sender() {
      return sender;
    }
  }

  byte[] encode() {
    byte[] from = RaftMessageCodec.encodeName(sender);
    byte[] to = RaftMessageCodec.encodeName(receiver);
    byte[] list = MemberListCodec.encode(members).getBytes(UTF_8);
    int length = Integer.BYTES + 2 * Long.BYTES + 2 + from.length + to.length;
    ByteBuffer out =
        ByteBuffer.allocate(length + Short.BYTES + list.length)
            .putInt(PROTOCOL)
            .putLong(group.getMostSignificantBits())
            .putLong(group.getLeastSignificantBits());
    RaftMessageCodec.putName(out, from);
    RaftMessageCodec.putName(out, to);
    out.putShort((short) list.length).put(list);
    return out.array();
  }

  /**
   * Waits for a greeting, and checks it.
   *
   * @param group the receiver's group, with all members from which the receiver accepts messages
   * @param own the receiver's member lists
   * @return the greeting of another member of the group
   * @throws RefusedException if the sender uses another protocol version, is not another member of
   *     this group, or meant to reach a different member
   * @throws IOException if no greeting arrives in time
   */
  static Greeting receive(RaftConnection from, LogGroup group, MemberHistory own)
      throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    int protocol = ByteBuffer.wrap(from.read(Integer.BYTES, deadline)).getInt();
    if (protocol >>> VERSION_BITS != PROTOCOL >>> VERSION_BITS) {
      throw new IOException("the peer is not a member");
    }
    if (protocol != PROTOCOL) {
      throw new RefusedException(
          "",
          "a member on "
              + from.remoteHost()
              + " runs another version of the store; all members of a group must run the same"
              + " version");
    }
    ByteBuffer id = ByteBuffer.wrap(from.read(2 * Long.BYTES, deadline));
    String sender = name(from, deadline);
    String receiver = name(from, deadline);
    Greeting greeting =
        new Greeting(
            new UUID(id.getLong(), id.getLong()), members(from, deadline), sender, receiver);
    String refusal = greeting.refusalBy(group, own);
    if (refusal != null) {
      // An unknown sender's name may contain any characters. Replace the unprintable ones, because
      // the name is logged.
      String printable = sender.replaceAll("\\P{Graph}", "?");
      throw new RefusedException(printable, printable + " on " + from.remoteHost() + " " + refusal);
    }
    return greeting;
  }

  /**
   * Checks the name of the sender against its certificate.
   *
   * @throws RefusedException if the certificate belongs to another node
   */
  void requireOwner(PeerIdentity owner) throws RefusedException {
    if (!owner.name().equals(sender)) {
      throw new RefusedException(
          owner.name(), owner.uri() + " has sent a greeting in the name of another member");
    }
  }

  /**
   * Returns the sender's own entry in the last member list of this greeting, or null if that list
   * does not contain the sender.
   */
  @Nullable Member senderInList() {
    return Member.named(sender, members.latest().members());
  }

  private static MemberHistory members(RaftConnection from, long deadline) throws IOException {
    int length = Short.toUnsignedInt(ByteBuffer.wrap(from.read(Short.BYTES, deadline)).getShort());
    if (length > MAX_LIST_BYTES) {
      throw new IOException("a greeting contains a list of " + length + " bytes");
    }
    return MemberListCodec.decode(new String(from.read(length, deadline), UTF_8));
  }

  private static String name(RaftConnection from, long deadline) throws IOException {
    int length = Byte.toUnsignedInt(from.read(1, deadline)[0]);
    return new String(from.read(length, deadline), UTF_8);
  }

  private @Nullable String refusalBy(LogGroup to, MemberHistory own) {
    String self = to.self().name();
    if (!group.equals(to.id())) {
      return "is a member of another group than " + self;
    }
    if (!receiver.equals(self)) {
      return "looks for another member at the address of " + self;
    }
    MemberList theirs = members.initial();
    MemberList ours = own.initial();
    if (theirs.isKnown() && ours.isKnown() && !theirs.hasSameMembers(ours)) {
      return "belongs to a group that was created with the members "
          + theirs.describe().replaceAll("[^ \\p{Graph}]", "?")
          + ", but the group of "
          + self
          + " was created with the members "
          + ours.describe()
          + "; the settings of one of them are wrong";
    }
    return Member.named(sender, to.self().others(to.members())) != null || wasAddedSince(own, self)
        ? null
        : "is not in the list of the other members of " + self;
  }

  /**
   * Returns whether the sender was added to the group by a log entry that the receiver does not
   * have yet.
   */
  private boolean wasAddedSince(MemberHistory own, String self) {
    return !sender.equals(self)
        && senderInList() != null
        && (!own.latest().isKnown()
            || members.latest().position().compareTo(own.latest().position()) > 0);
  }
}
