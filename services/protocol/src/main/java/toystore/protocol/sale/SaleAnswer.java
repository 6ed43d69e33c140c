package toystore.protocol.sale;

import java.util.List;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refusal;
import toystore.protocol.codec.CborRecord;
import toystore.protocol.codec.CborTag;

/** The order leader's answer to a {@link SaleRequest}. */
public sealed interface SaleAnswer extends CborRecord {
  /** The request has succeeded, now or earlier. This is the checkout at a time of the log. */
  @CborTag(0)
  record Done(CheckoutRow checkout, long nowMs, boolean replayed) implements SaleAnswer {}

  @CborTag(1)
  record Cancelled(Cancellation cancellation, boolean replayed) implements SaleAnswer {}

  /** The request may or may not have had an effect, and must be repeated. */
  @CborTag(2)
  record Undecided(String why) implements SaleAnswer {}

  /** The checkout has expired, and a {@link SaleRequest.Retake} may still confirm it. */
  @CborTag(3)
  record Lapsed() implements SaleAnswer {}

  @CborTag(4)
  record OutOfStock(List<Refusal.Line> lines) implements SaleAnswer {}

  @CborTag(5)
  record OverLimit(List<Refusal.Line> lines) implements SaleAnswer {}

  @CborTag(6)
  record PriceChanged(long totalCents) implements SaleAnswer {}

  /** The checkout has ended in another way than the request wants. */
  @CborTag(7)
  record Ended(Checkout.State state) implements SaleAnswer {}

  @CborTag(8)
  record TooMany(int remaining) implements SaleAnswer {}

  /** The product does not exist, or is retired. */
  @CborTag(9)
  record NoProduct(String name) implements SaleAnswer {}

  /** Any other error. The request has had no effect. */
  @CborTag(10)
  record Failed(ApiProblem problem) implements SaleAnswer {}

  /** The batch had no room for what this request concerns. At least one request always has. */
  @CborTag(11)
  record NoRoom() implements SaleAnswer {}

  /** One answer for each request of a batch. */
  record Batch(List<SaleAnswer> answers) implements CborRecord {}
}
