package toystore.lab.simulation;

import org.jspecify.annotations.Nullable;

/** One action in a simulation. Each action changes at most one member. */
sealed interface SimulatedAction {
  /** The only member that this action can change, or null. */
  default @Nullable SimulatedMember actor() {
    return switch (this) {
      case ByMember(var _, SimulatedMember member) -> member;
      case Delivery(SimulatedNetwork.Message message, var _) -> message.to();
      case FetchState(SimulatedMember member, var _) -> member;
      case Loss _, ChangePartition _, EndFaults _ -> null;
    };
  }

  /** What a member does without a message. */
  enum Kind {
    /** The member crashes, and restarts with its durable data. */
    CRASH,

    /** The member syncs its log and sends the response to its leader. */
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
   * @param dropped whether the process that the message was for has ended
   */
  record Delivery(SimulatedNetwork.Message message, boolean dropped) implements SimulatedAction {}

  record Loss(SimulatedNetwork.Message message) implements SimulatedAction {}

  /** A member fetches the state of another member. */
  record FetchState(SimulatedMember member, SimulatedMember source) implements SimulatedAction {}

  /** A partition begins, changes or ends. */
  record ChangePartition() implements SimulatedAction {}

  /** From now on, there are no more faults. */
  record EndFaults() implements SimulatedAction {}
}
