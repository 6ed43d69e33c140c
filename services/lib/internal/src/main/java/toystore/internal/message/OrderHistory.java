package toystore.internal.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;

/**
 * One order replica's information about the origin of an order, as {@code GET /log/NUMBER} returns
 * it.
 *
 * @param orders the number of orders that this replica has
 * @param order the row of the order, or null if this replica does not have the order
 * @param term the Raft term of the entry that placed the order, or null if unknown
 * @param leader the member that led in this term and therefore placed the order, or null if unknown
 * @param arrival how this replica got the order, or null if it does not have the order
 */
public record OrderHistory(
    String node,
    long orders,
    @Nullable LoggedOrder order,
    @Nullable Long term,
    @Nullable String leader,
    @Nullable Arrival arrival) {

  /** How a replica got an order. */
  public enum Way {
    /** The replica applied an entry of the Raft log. */
    @JsonProperty("applied")
    APPLIED,
    /** The replica had missed the order, and fetched it as a row from another replica. */
    @JsonProperty("fetched")
    FETCHED,
    /** The replica already had the order in its files when its process started. */
    @JsonProperty("stored")
    STORED
  }

  /**
   * How and when a replica got an order.
   *
   * @param atMs the wall clock of the replica when it applied the entry or, for {@link Way#STORED},
   *     when its process started, in milliseconds since 1970. Null if the replica no longer knows
   *     the time
   * @param from the member that sent the order, for {@link Way#FETCHED}; otherwise null
   */
  public record Arrival(Way way, @Nullable Long atMs, @Nullable String from) {}
}
