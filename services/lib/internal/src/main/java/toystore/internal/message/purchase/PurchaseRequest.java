package toystore.internal.message.purchase;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborTag;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.OrderProof;
import toystore.protocol.api.Added;
import toystore.protocol.api.Refusal;

/**
 * A purchase that a front end requests from the order leader. A retry of the request has the same
 * order id, so that the purchase happens at most once.
 *
 * @param client the name of the client from whose idempotency key the order id was derived. It is
 *     set only if the store uses certificates
 */
public record PurchaseRequest(
    UUID orderId, String name, int quantity, @Added @Nullable String client) implements CborRecord {
  public PurchaseRequest(UUID orderId, String name, int quantity) {
    this(orderId, name, quantity, null);
  }

  /**
   * One call of a front end to the order leader with several purchases.
   *
   * @param budgetMs how long the front end will wait for the answers, in milliseconds. A time of
   *     day would be useless here, because the clocks of the hosts differ
   */
  public record Batch(long budgetMs, List<PurchaseRequest> purchases) implements CborRecord {
    public Batch {
      purchases = List.copyOf(purchases);
    }
  }

  /** The answers of the order leader to the purchases of a {@link Batch}, in the same order. */
  public record Answers(List<Answer> answers) implements CborRecord {
    public Answers {
      answers = List.copyOf(answers);
    }
  }

  /**
   * The outcome of one purchase. The encoding of an outcome begins with a number that identifies
   * its type.
   */
  public sealed interface Answer extends CborRecord.Lenient {}

  /**
   * The order is committed.
   *
   * @param productVersion the version of the product after the catalog held the units for this
   *     order
   * @param replayed whether an earlier request with the same order id placed the order
   * @param proof see {@link OrderProof}; null if the leader runs an older release
   */
  @CborTag(0)
  public record Placed(
      long number, long productVersion, boolean replayed, @Added @Nullable String proof)
      implements Answer {}

  /**
   * There was not enough stock, so nothing was bought.
   *
   * @param left the number of units that were in stock
   * @param why the exact cause of the refusal, if the product has pools or sale times. Older front
   *     ends ignore this field
   */
  @CborTag(1)
  public record OutOfStock(long left, @Added @Nullable Why why) implements Answer {}

  /**
   * The cause for which a purchase was refused. It exists only for a purchase that the leader has
   * handled as a checkout with one line, because its product has pools or sale times. One of {@code
   * lacking}, {@code reason} and {@code problem} is set.
   *
   * @param lacking the product or the pools that have too few units
   * @param reason the reason, if a sale time or a queue has caused the refusal
   * @param name the product or pool to which {@code reason} applies
   * @param problem any other error
   */
  public record Why(
      List<Refusal.Line> lacking,
      Refusal.@Nullable Reason reason,
      @Nullable String name,
      @Nullable Long opensAtMs,
      @Nullable ApiProblem problem) {}

  /** The catalog has no such product, so nothing was bought. */
  @CborTag(2)
  public record UnknownProduct() implements Answer {}

  /**
   * An earlier order has the same order id but another product or quantity. The earlier order is
   * unchanged, and nothing was bought.
   *
   * @param number the number of the earlier order
   */
  @CborTag(3)
  public record OrderIdReused(long number) implements Answer {}

  /**
   * The leader does not know the outcome: the purchase may or may not be committed. Only a retry
   * with the same order id is safe.
   */
  @CborTag(4)
  public record Undecided(String why) implements Answer, UndecidedAnswer {}

  /**
   * The product has a limit for each customer, and the purchase has no customer, so nothing was
   * bought.
   */
  @CborTag(5)
  public record NeedsCustomer() implements Answer {}
}
