package toystore.internal.stored.step;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.QueueEntry;

/**
 * An entry of the order log with which the order leader serves the queues once; this is called a
 * <em>round</em>. The entry contains the leader's plan: which pools get their draw, which checkouts
 * get their turn or enter a queue, and which checkouts expire.
 *
 * @param revision the version of the queues' state on which the plan is based. If the queues have
 *     another version when the entry is applied, the round has no effect
 * @param ends the numbers of the waiting checkouts that expire. They expire only if no step fails
 * @param steps the steps in their order. Each step was planned on the assumption that the earlier
 *     steps succeed, so the round stops at the first step that fails
 */
public record QueueRound(long revision, List<Opening> draws, List<Long> ends, List<Step> steps)
    implements CborRecord {

  /**
   * A pool has opened, so its waiting checkouts get their positions in a random draw with this
   * seed.
   *
   * @param openings how often the catalog has opened the pool
   */
  public record Opening(String pool, String seed, long openings) {}

  /** One step of a round: the turn of a waiting checkout, or the decision about a new request. */
  public sealed interface Step extends CborRecord {}

  /** Reserves the waiting checkout with this number. */
  @CborTag(0)
  public record Turn(long number, CheckoutStep.Held held) implements Step {}

  /**
   * Puts a new checkout into a queue.
   *
   * @param random 128 secret bits for the id of the checkout
   * @param prices the price of each line, in cents
   */
  @CborTag(1)
  public record Enter(
      CheckoutRequest.Create request, UUID random, List<Long> prices, QueueEntry entry)
      implements Step {}

  /**
   * Decides a new request that does not have to wait.
   *
   * @param entry null unless the request asked to join a queue. In that case, it says which queue,
   *     and this step counts as the checkout's turn in that queue
   */
  @CborTag(2)
  public record Pass(CheckoutStep step, @Nullable QueueEntry entry) implements Step {}

  /**
   * The result of applying a round.
   *
   * @param asPlanned false if the queues had another revision, or if a step has failed
   * @param answers one answer for each step, up to and including the first step that has failed
   */
  public record Outcome(boolean asPlanned, List<CheckoutAnswer> answers) {}
}
