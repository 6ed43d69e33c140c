package toystore.internal.message;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/**
 * The part of a node's status that is only for people who observe the store. Fields that do not
 * apply to the node, or that the node does not know, are null. Times are on the wall clock of the
 * node, in milliseconds since 1970.
 *
 * <p>The last three fields are sent only if the caller asks for the full view of the status,
 * because older nodes refuse a status with an unknown field.
 *
 * @param engine the engine of the replicated log: "builtin" or "ratis"
 * @param leaderSinceMs the time at which this node learned who the current leader is
 * @param heartbeatAgeMs how many milliseconds ago this follower received the last message from its
 *     leader
 * @param transferObstacle why this leader does not yet transfer the leadership to the preferred
 *     leader, which is the member with the highest id; null if this node does not lead or is about
 *     to transfer the leadership
 * @param busy null unless the node is a busy front end
 * @param lostFiles a sentence that says which replica has lost its files, if this replica refuses
 *     changes for that reason; otherwise null
 * @param salesStopped a sentence that says why sales are stopped, if this order replica knows that
 *     the store was rolled back; otherwise null
 */
public record NodeDetails(
    @Nullable String engine,
    @Nullable Long leaderSinceMs,
    @Nullable Long heartbeatAgeMs,
    @Nullable String transferObstacle,
    @Nullable Storage storage,
    @Nullable Cache cache,
    @Nullable Restock restock,
    @Nullable Purchases purchases,
    @Added @Nullable Busy busy,
    @Added @Nullable String lostFiles,
    @Added @Nullable String salesStopped) {

  /** The details of a node about which nothing is known. */
  public static final NodeDetails NONE =
      new NodeDetails(null, null, null, null, null, null, null, null, null, null, null);

  /**
   * The state of a front end that is ready, but handles many sales at once. This is not a failure.
   *
   * @param waiting the number of sales that are queued and have not begun yet
   */
  public record Busy(int waiting) {}

  /**
   * The disk space of a replica, in bytes.
   *
   * @param fileBytes the size of the H2 file
   * @param logBytes the size of the Raft log
   * @param freeBytes the free space of the disk with the files of the node
   */
  public record Storage(long fileBytes, long logBytes, long freeBytes) {}

  /**
   * The product cache of a front end.
   *
   * @param size the number of products in the cache
   * @param leaseValid whether the front end may answer from its cache now
   * @param hits how many reads the cache has answered since the start of the front end
   * @param invalidations how many invalidations of a product the front end has received
   */
  public record Cache(
      long size, long maxSize, boolean leaseValid, long hits, long misses, long invalidations) {}

  /**
   * The last refill by a catalog node. A refill is an automatic restock of sold-out products.
   *
   * @param count the number of refills by this node since its start
   * @param units the number of units that each refilled product had afterwards
   * @param products the names of the refilled products, at most ten
   */
  public record Restock(long count, long timeMs, long units, List<String> products) {
    public Restock {
      products = List.copyOf(products);
    }
  }

  /**
   * The purchases that a front end has answered with a new order since its start. The difference
   * between two statuses gives the rate and the mean latency of the purchases between them.
   *
   * @param totalMs the sum of the times that the clients of these purchases waited
   */
  public record Purchases(long count, double totalMs) {}

  /** Returns a copy of a catalog's details with its last refill. */
  public NodeDetails withRestock(@Nullable Restock last) {
    return new NodeDetails(
        engine,
        leaderSinceMs,
        heartbeatAgeMs,
        transferObstacle,
        storage,
        cache,
        last,
        purchases,
        busy,
        lostFiles,
        salesStopped);
  }

  /** Returns a copy of an order replica's details with the reason why its sales are stopped. */
  public NodeDetails withSalesStopped(String why) {
    return new NodeDetails(
        engine,
        leaderSinceMs,
        heartbeatAgeMs,
        transferObstacle,
        storage,
        cache,
        restock,
        purchases,
        busy,
        lostFiles,
        why);
  }

  /** Returns a copy without the fields that only the full view of a status has. */
  NodeDetails plain() {
    return new NodeDetails(
        engine,
        leaderSinceMs,
        heartbeatAgeMs,
        transferObstacle,
        storage,
        cache,
        restock,
        purchases,
        null,
        null,
        null);
  }
}
