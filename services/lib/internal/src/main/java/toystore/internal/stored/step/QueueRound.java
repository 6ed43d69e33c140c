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
 * One round of the queues, as a single entry of the order log. It contains the order leader's plan:
 * which pools get their draw, which checkouts get their turn or enter a queue, and which checkouts
 * expire.
 *
 * @param revision the revision of the queues on which the plan is based. If the queues have another
 *     revision when the entry is applied, the round has no effect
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
   * @param entry set if the request was willing to wait, in which case this step counts as its
   *     turn; otherwise null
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
