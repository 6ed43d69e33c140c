package toystore.lab.simulation;

import org.jspecify.annotations.Nullable;

/** One action in a simulation. Each action changes at most one member. */
sealed interface SimulatedAction {
  /**
   * Returns the only member that this action can change, or null if the action changes no member.
   */
  default @Nullable SimulatedMember actor() {
    return switch (this) {
      case ByMember(var _, SimulatedMember member) -> member;
      case Delivery(SimulatedNetwork.Message message, var _) -> message.to();
      case FetchState(SimulatedMember member, var _) -> member;
      case Loss _, ChangePartition _, EndFaults _ -> null;
    };
  }

  /** The actions that a member takes on its own, rather than on the arrival of a message. */
  enum Kind {
    /** The member crashes, and restarts with its durable data. */
    CRASH,

    /**
     * A follower syncs its Raft log, and then sends its pending AppendEntries response to the
     * leader.
     */
    CONFIRM,

    /** The leader sends a request to a follower. */
    REPLICATE,
    PROPOSE,
    READ,
    SYNC_LOG,
    APPLY,
    PERSIST,
    PURGE_LOG,
    CHECK_TIMEOUTS
  }

  record ByMember(Kind kind, SimulatedMember member) implements SimulatedAction {}

  /**
   * A message arrives.
   *
   * @param dropped whether the message is discarded, because it is a response and its receiver has
   *     crashed since sending the request
   */
  record Delivery(SimulatedNetwork.Message message, boolean dropped) implements SimulatedAction {}

  record Loss(SimulatedNetwork.Message message) implements SimulatedAction {}

  /** A member installs a copy of the state machine of the member {@code source}. */
  record FetchState(SimulatedMember member, SimulatedMember source) implements SimulatedAction {}

  /** A partition begins, changes or ends. */
  record ChangePartition() implements SimulatedAction {}

  /** The simulation stops injecting faults. */
  record EndFaults() implements SimulatedAction {}
}
