package toystore.replica.start;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogGroup;
import toystore.db.log.Member;
import toystore.internal.time.Deadline;
import toystore.runtime.cluster.MemberGroup;
import toystore.settings.Founding;

/**
 * Lets new or restored members agree on a random id for their group. This agreement is called
 * <i>founding</i> the group. Both Raft engines ignore members with another group id, and therefore
 * ignore the members of every earlier history.
 *
 * <p>Each member proposes a random id of its own, in a {@link Founding} record. It then considers
 * itself and all answering members that are in the same situation: either new, or restored to the
 * same restore point. Among these members, it supports the proposal of the member with the highest
 * member id. A member whose proposal has the support of a majority founds the group. Its record
 * then lists the <i>founders</i>: the ids that it and its supporters had proposed.
 *
 * <p>A member that finds its proposed id in that list may start at once. It cannot have voted in a
 * Raft election yet, because a member does not run Raft until its proposal has been decided. A
 * member that is not in the list may have voted earlier and then lost its files. It must rejoin
 * like a member that has lost its Raft log.
 *
 * <p>If one member does not answer for a while, the group is founded without it. The group is never
 * founded while two members are missing: a member can rejoin only if all other members run, so each
 * of the two would wait for the other.
 *
 * <p>Members without files do not start a new group while another member has files, because they
 * may be old members that have lost their files. Restored members do start a new group in that
 * case, because an operator has asked for a new history.
 */
public final class GroupFounding {
  private static final System.Logger LOG = System.getLogger(GroupFounding.class.getName());

  private static final Duration RETRY_DELAY = Duration.ofMillis(30);

  /**
   * How long this member waits for the other members before it reports the wait in the node's log
   * file. Members that start together agree sooner, and log nothing.
   */
  private static final Duration QUIET_WAIT = Duration.ofSeconds(2);

  /** The other members of the group. */
  public interface Peers extends AutoCloseable {
    /**
     * Publishes this member's {@link Founding} record and the group id that it supports. Asks the
     * other members for their records and supported ids, but does not wait for the answers.
     *
     * @return the latest answer of each member that answers
     */
    Map<String, MemberGroup> exchange(Founding own, UUID supported);

    @Override
    void close();
  }

  private final Member self;
  private final List<Member> others;

  /**
   * The minimum number of other members that must support this member's proposal before it may
   * found the group.
   */
  private final int required;

  private final Peers peers;
  private final Duration patience;

  /**
   * Creates an instance for one start of a member.
   *
   * @param patience how long a majority waits for the last member before it founds the group
   *     without that member
   */
  public GroupFounding(LogGroup group, Peers peers, Duration patience) {
    this.self = group.self();
    this.others = self.others(group.members());
    this.required = Math.max(group.members().size() / 2, others.size() - 1);
    this.peers = peers;
    this.patience = patience;
  }

  /**
   * Waits until the group has been founded, with or without this member.
   *
   * @param own this member's proposal, which must already be durable
   * @return the record of the founded group, or null if the group was founded without this member
   */
  public @Nullable Founding await(Founding own) throws InterruptedException {
    Founding agreed = agree(own);
    // Keep answering until the other founders have learned the result. After this method returns,
    // they cannot reach this member again until its node has started completely.
    Deadline informedBy = Deadline.in(patience);
    while (agreed != null && !informedBy.passed() && hasUninformedFounder(agreed)) {
      Thread.sleep(RETRY_DELAY);
    }
    return agreed;
  }

  private boolean hasUninformedFounder(Founding agreed) {
    return peers.exchange(agreed, agreed.id()).values().stream()
        .map(MemberGroup::founding)
        .anyMatch(other -> !other.agreed() && agreed.founders().contains(other.id()));
  }

  private @Nullable Founding agree(Founding own) throws InterruptedException {
    UUID supported = own.id();
    Deadline lastMember = null;
    Deadline quiet = Deadline.in(QUIET_WAIT);
    for (; ; Thread.sleep(RETRY_DELAY)) {
      Map<String, MemberGroup> answers = peers.exchange(own, supported);
      List<Founding> records = answers.values().stream().map(MemberGroup::founding).toList();
      for (Founding other : records) {
        if (other.founders().contains(own.id())) {
          return other;
        }
      }
      if (mustRejoin(own, records)) {
        return null;
      }
      List<Member> sameOrigin =
          others.stream().filter(other -> hasSameOrigin(own, answers.get(other.name()))).toList();
      supported =
          sameOrigin.stream()
              .filter(other -> other.id() > self.id())
              .max(Comparator.comparingInt(Member::id))
              .map(highest -> Objects.requireNonNull(answers.get(highest.name())).founding().id())
              .orElse(own.id());
      List<UUID> supporters =
          answers.values().stream()
              .filter(other -> hasSameOrigin(own, other) && other.group().equals(own.id()))
              .map(other -> other.founding().id())
              // Leave out a member that is already listed as a founder in another record, because
              // that member will start with the other group.
              .filter(id -> records.stream().noneMatch(other -> other.founders().contains(id)))
              .toList();
      if (supported.equals(own.id())
          && supporters.size() >= required
          && (own.restored() || records.stream().noneMatch(Founding::restored))) {
        lastMember = lastMember == null ? Deadline.in(patience) : lastMember;
        boolean allKnown =
            answers.size() == others.size() && supporters.size() == sameOrigin.size();
        if (allKnown || lastMember.passed()) {
          if (supporters.size() < others.size()) {
            LOG.log(Level.WARNING, "a new group begins without {0}", namesOfMissing(sameOrigin));
          }
          List<UUID> founders = Stream.concat(Stream.of(own.id()), supporters.stream()).toList();
          return new Founding(own.moment(), own.id(), founders);
        }
      }
      if (quiet != null && quiet.passed() && sameOrigin.size() < others.size()) {
        quiet = null;
        LOG.log(
            Level.INFO,
            "this replica {0}, and waits for {1}",
            own.restored() ? "was restored" : "has no files yet",
            namesOfMissing(sameOrigin));
      }
    }
  }

  /**
   * Returns whether the group has been founded without this member, so that this member must
   * rejoin. A new member rejoins as soon as any other member belongs to a group.
   *
   * <p>A restored member rejoins only when all other members belong to a group that began at the
   * same restore point. It is not enough that some members do. Their group may be left over from an
   * earlier restore to the same restore point, and the operator may still be restoring a member
   * that is silent. That member and this member could then found a new group.
   */
  private boolean mustRejoin(Founding own, List<Founding> records) {
    long begun = records.stream().filter(other -> other.agreed() && own.isPrefixOf(other)).count();
    return begun >= (own.restored() ? others.size() : 1);
  }

  private static boolean hasSameOrigin(Founding own, @Nullable MemberGroup other) {
    return other != null
        && !other.founding().agreed()
        && other.founding().moment().equals(own.moment());
  }

  private String namesOfMissing(List<Member> present) {
    return String.join(
        " and ", others.stream().filter(one -> !present.contains(one)).map(Member::name).toList());
  }
}
