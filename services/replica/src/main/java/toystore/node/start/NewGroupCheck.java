package toystore.node.start;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.db.log.MemberRejoin;

/**
 * Finds out whether a member without files belongs to a new group. Otherwise the member has lost
 * its files, and must not vote before it has rejoined its group.
 *
 * <p>A group that has committed an entry has a majority of members with a vote and a log. So the
 * group is new if a majority of the members, including this one, has never voted. This class
 * therefore waits until it knows this of all other members, or until it knows that another member
 * has voted. If one member does not answer for a long time, the others form the group without it,
 * and it joins later. They never begin without two members: a member can join only if all others
 * run, so each of the two would wait for the other.
 */
public final class NewGroupCheck {
  private static final System.Logger LOG = System.getLogger(NewGroupCheck.class.getName());
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** Members that start together need no line in their logs. */
  private static final Duration QUIET_WAIT = Duration.ofSeconds(2);

  /** Members without files tell each other that they have none. */
  public interface Announcements extends AutoCloseable {
    /**
     * Tells another member that this member has no files.
     *
     * @return whether the other member has no files either
     * @throws IOException if the other member does not answer
     */
    boolean announceTo(String member) throws IOException;

    /** The members that have announced to this member that they have no files. */
    Set<String> received();

    @Override
    void close();
  }

  private final List<String> others;

  /** The number of other members without which no group begins. */
  private final int required;

  private final MemberRejoin.Peers peers;
  private final Announcements announcements;
  private final Duration patience;

  /**
   * Creates a check for one start.
   *
   * @param patience how long new members wait for the last one
   */
  public NewGroupCheck(
      LogGroup group, MemberRejoin.Peers peers, Announcements announcements, Duration patience) {
    this.others = group.self().others(group.members()).stream().map(Member::name).toList();
    this.required = Math.max(group.members().size() / 2, others.size() - 1);
    this.peers = peers;
    this.announcements = announcements;
    this.patience = patience;
  }

  /**
   * Waits until the answers of the other members decide.
   *
   * @return false if another member has voted, so that this member may have voted too
   */
  public boolean isNew() throws InterruptedException {
    // This process has never voted. A member that was new since this process started stays in the
    // set: the two members cannot have belonged to an older group that still exists.
    Set<String> newMembers = new HashSet<>();
    long enoughSince = 0;
    boolean isEnough = false;
    long tellAt = System.nanoTime() + QUIET_WAIT.toNanos();
    boolean hasTold = false;
    while (true) {
      newMembers.addAll(announcements.received());
      for (String other : others) {
        if (!newMembers.contains(other)) {
          switch (ask(other)) {
            case NEW -> newMembers.add(other);
            case HAS_VOTED -> {
              return false;
            }
            case SILENT -> {}
          }
        }
      }
      if (newMembers.size() == others.size()) {
        return true;
      }
      if (!hasTold && System.nanoTime() - tellAt > 0) {
        hasTold = true;
        List<String> silent = others.stream().filter(other -> !newMembers.contains(other)).toList();
        LOG.log(
            Level.INFO,
            "this replica has no files yet, and waits for {0}",
            String.join(" and ", silent));
      }
      if (newMembers.size() >= required) {
        if (!isEnough) {
          isEnough = true;
          enoughSince = System.nanoTime();
        } else if (System.nanoTime() - enoughSince > patience.toNanos()) {
          LOG.log(
              Level.WARNING,
              "a new group begins without one of its members; only {0} answered, and had no files",
              newMembers);
          return true;
        }
      }
      Thread.sleep(RETRY_DELAY);
    }
  }

  private enum Answer {
    NEW,
    HAS_VOTED,
    SILENT
  }

  private Answer ask(String member) {
    try {
      if (announcements.announceTo(member)) {
        return Answer.NEW;
      }
      MemberRejoin.PeerStatus status = peers.status(member);
      // A member in term 0 has files, but has never voted. Its first start may have been
      // interrupted.
      boolean neverVoted = status.term() == 0 && status.appliedIndex() < 0;
      // The member may have announced itself and then voted while this one waited for an answer.
      return neverVoted || announcements.received().contains(member)
          ? Answer.NEW
          : Answer.HAS_VOTED;
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "{0} does not answer yet: {1}", member, e.getMessage());
      return Answer.SILENT;
    }
  }
}
