package toystore.db.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Lets a member that has lost its Raft log rejoin its group under its old name. Such a member has
 * no record of how it voted and which entries it acknowledged. So a rejoin must meet two
 * conditions, which are proved below:
 *
 * <ul>
 *   <li>The member never votes for another member in a term in which it may have voted before the
 *       loss.
 *   <li>Before the member votes again, it has every committed entry that it may have acknowledged.
 * </ul>
 *
 * <p>A member can rejoin only if its group has a leader, and if every other member responds and has
 * the <i>member list</i>, that is, the names of the group's members. Otherwise, {@link
 * #findRejoinPoint} fails with the reason and changes no file.
 *
 * <p>The rejoining member X takes no part in the group during these steps:
 *
 * <ol>
 *   <li>Every other member must respond. The leader L, whose term is t, commits a no-op entry with
 *       the index f.
 *   <li>All other members must have applied f, and must have the member list. The settings of X
 *       must include every member on these lists. T is the highest term that any other member
 *       reports after it has applied f.
 *   <li>X fetches the state of L's state machine, up to an index p ≥ f.
 *   <li>X writes new log files with the term T, and with a vote for itself in T. Then X starts,
 *       with an empty log that begins after p.
 * </ol>
 *
 * <p><b>X does not vote twice in a term.</b> Suppose that X voted for another member C in term u
 * before the loss. C stored u before it requested this vote, and a stored term never decreases. In
 * step 2, C reports its term after it has applied f, and f was proposed after the loss. So the
 * reported term is at least u, and u ≤ T. Because of step 4, X votes for no other member in any
 * term up to T. Before the loss, X may also have voted for itself in a term above T. Only the old
 * process of X could have counted that vote, and that process has ended.
 *
 * <p><b>X loses no committed entry.</b> X sent all its old acknowledgements before f was proposed,
 * so they can only help to commit entries at or before f. L led in term t with a log that contained
 * all entries committed in older terms (Leader Completeness, Raft §5.4.3). Every other member has
 * accepted f in term t or later, so no member still leads in an older term. A former leader can
 * therefore commit nothing with an acknowledgement of X that is still in transit. L itself may
 * still count an old acknowledgement of X, or the match index that it stores for X. But both cover
 * only entries before f, which are committed anyway, because f is committed. Since f ≤ p, the state
 * of X contains all these entries when X votes again.
 *
 * <p><b>The group can still elect a leader.</b> A member starts no election while it lacks the
 * member list, and X starts without that list. But step 2 ensures that all other members have the
 * list, so they can start elections. One risk remains (see docs/internals/correctness.md): any
 * member lacks the list for some milliseconds after it has fetched the state of another member's
 * state machine. If two of three members lack the list when the third loses its disk, no member can
 * become leader.
 */
public final class MemberRejoin {
  private static final System.Logger LOG = System.getLogger(MemberRejoin.class.getName());
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  private MemberRejoin() {}

  /** Sends the requests of the rejoining member to the other members of the group. */
  public interface Peers {
    /**
     * Makes the leader propose and commit an entry that changes nothing.
     *
     * @throws IOException if no leader commits the entry in time
     */
    NoOpEntry commitNoOp() throws IOException;

    /** Asks another member for its current status. */
    PeerStatus status(String member) throws IOException;

    /**
     * Asks another member for its list of the group's members; see {@link GroupMembership#names}.
     */
    List<String> members(String member) throws IOException;
  }

  /**
   * An entry that changes nothing, and that the leader has committed for the rejoining member.
   *
   * @param leader the name of the leader that committed the entry
   */
  public record NoOpEntry(String leader, long index) {}

  /**
   * The status of another member of the group.
   *
   * @param term the highest term that the other member has seen
   * @param appliedIndex the index of the last entry that the other member has applied
   */
  public record PeerStatus(long term, long appliedIndex) {}

  /**
   * The conditions under which a member may rejoin its group.
   *
   * @param leader the name of the member from which the rejoining member fetches its state
   * @param index the index of the last entry whose changes the fetched state must contain
   * @param term the highest term in which the rejoining member must not vote
   */
  public record RejoinPoint(String leader, long index, long term) {}

  /**
   * The result of a successful rejoin.
   *
   * @param reached the position of the last entry whose changes the member's state contains
   * @param files the new, empty log of the member
   */
  public record Rejoined(LogPosition reached, CheckedLogFiles.Intact files) {}

  /**
   * Makes the leader commit a no-op entry, and waits until all other members have applied this
   * entry. The rejoining member must not take part in the group during this call.
   *
   * <p>This method also waits until all other members have the group's member list. A member that
   * has just rejoined must ask the others for this list, and starts no election until it has
   * received the list. If two of three members lacked the list and the third lost its disk, the
   * group would never have a leader again.
   *
   * @param timeout the time limit for the other members to apply the entry
   * @throws IOException if another member does not answer or does not apply the entry in time, if
   *     there is no leader, or if the group has a member that is missing from the settings
   */
  public static RejoinPoint findRejoinPoint(LogGroup group, Peers peers, Duration timeout)
      throws IOException {
    List<String> names = group.self().others(group.members()).stream().map(Member::name).toList();
    if (names.isEmpty()) {
      throw new IOException(
          group.self().name()
              + " is the only member, so no other member has the entries that were lost");
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    for (String name : names) {
      // Ask each member once, without retries. If a member is down, the rejoin then fails at once
      // instead of after the timeout.
      var _ = awaitApplied(peers, name, -1, System.nanoTime());
    }
    NoOpEntry entry = peers.commitNoOp();
    long term = 0;
    for (String name : names) {
      term = Math.max(term, awaitApplied(peers, name, entry.index(), deadline).term());
      requireAllInSettings(group, awaitMembers(peers, name, deadline));
    }
    LOG.log(
        Level.INFO,
        "all other members have applied entry {0}; the leader is {1}; the highest term of a member"
            + " is {2}",
        Long.toString(entry.index()),
        entry.leader(),
        Long.toString(term));
    return new RejoinPoint(entry.leader(), entry.index(), term);
  }

  private static PeerStatus awaitApplied(Peers peers, String member, long index, long deadline)
      throws IOException {
    IOException last = null;
    do {
      try {
        PeerStatus status = peers.status(member);
        if (status.appliedIndex() >= index) {
          return status;
        }
        last = null;
      } catch (IOException e) {
        last = e;
      }
      pause();
    } while (System.nanoTime() - deadline < 0);
    throw new IOException(
        member
            + (last == null ? " does not catch up in time" : " does not answer")
            + ", but a member that has lost its vote can rejoin only if all other members take"
            + " part",
        last);
  }

  private static List<String> awaitMembers(Peers peers, String member, long deadline)
      throws IOException {
    List<String> members = peers.members(member);
    while (members.isEmpty()) {
      if (System.nanoTime() - deadline >= 0) {
        throw new IOException(member + " does not know yet who the members of the group are");
      }
      pause();
      members = peers.members(member);
    }
    return members;
  }

  /**
   * Fails if one of the given members is missing from the settings of the rejoining member. The
   * rejoining member may have voted for any member, so it must ask all of them for their terms. But
   * it can contact only the members in its settings.
   */
  private static void requireAllInSettings(LogGroup group, List<String> members)
      throws IOException {
    for (String name : members) {
      if (Member.named(name, group.members()) == null) {
        throw new IOException(
            name
                + " is a member of the group, but the settings of "
                + group.self().name()
                + " do not name it");
      }
    }
  }

  /**
   * Fetches a state that contains all entries up to the rejoin point, and creates the log directory
   * afterwards. The state must come first: once the log directory exists, the member can be started
   * and can vote, so by then it must have all committed entries that it may have acknowledged.
   */
  public static Rejoined rejoin(
      LogEngine engine, LogGroup group, Path directory, ReplicatedState state, RejoinPoint point)
      throws IOException {
    LogPosition reached = state.recoveredPosition();
    if (reached.index() < point.index()) {
      reached = state.install(point.leader());
    }
    if (reached.index() < point.index()) {
      throw new IOException(
          point.leader()
              + " returned a state up to "
              + reached
              + ", but entry "
              + point.index()
              + " is required");
    }
    CheckedLogFiles.Intact files =
        engine.createWithoutVote(group, directory, Math.max(point.term(), reached.term()));
    return new Rejoined(reached, files);
  }

  /**
   * Fetches missing changes of a state machine from another member; see {@link
   * ReplicatedState#install}.
   */
  @FunctionalInterface
  public interface Installer {
    LogPosition install(String member) throws IOException;
  }

  /**
   * Fetches the missing changes of a state machine from another member, because the log of this
   * member no longer contains the entries with these changes. Any member that has applied these
   * entries can provide the changes, because members apply only committed entries.
   *
   * @param index the index of the last entry whose changes the state machine needs
   * @param timeout how long to retry while no other member can provide the changes
   */
  public static LogPosition rebuild(LogGroup group, Installer state, long index, Duration timeout)
      throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    IOException last = null;
    do {
      for (Member member : group.self().others(group.members())) {
        try {
          LogPosition reached = state.install(member.name());
          if (reached.index() >= index) {
            LOG.log(
                Level.INFO,
                "the state was rebuilt up to {0} with changes from {1}",
                reached,
                member.name());
            return reached;
          }
          last =
              new IOException(
                  "the state still lacks entry "
                      + index
                      + ": the changes from "
                      + member.name()
                      + " end at "
                      + reached);
        } catch (IOException e) {
          last = e;
        }
      }
      pause();
    } while (System.nanoTime() - deadline < 0);
    throw new IOException(
        "no other member can provide the lost entries up to entry " + index, last);
  }

  private static void pause() throws IOException {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the other members", e);
    }
  }
}
