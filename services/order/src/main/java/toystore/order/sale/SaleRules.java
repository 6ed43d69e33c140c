package toystore.order.sale;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.api.ApiProblem;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Cancellation;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refusal;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.SaleRecord;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.token.TokenChange;

/**
 * Decides the checkouts and cancellations of one log entry (docs/design/checkout.md). The rules use
 * neither storage nor network, so that a model can drive them.
 */
public final class SaleRules {
  /** The answer to a request whose key another request has used. */
  public static final SaleAnswer OTHER_BODY =
      new SaleAnswer.Failed(
          new ApiProblem(
              422, "this Idempotency-Key was used for a request with another body; use a new key"));

  private static final SaleAnswer VOIDED =
      new SaleAnswer.Undecided("the hold of this request was released");

  /** The rest of the order log. */
  public interface Orders {
    long nextNumber();

    boolean hasOrder(UUID orderId);

    /** Whether the log has decided, or may have decided, that nothing can use this hold. */
    boolean isVoid(UUID holdId, long askedAtMs);

    /** Adds a record to the book, and places its orders. */
    void append(SaleRecord record);
  }

  private final SaleBook book;
  private final Orders orders;
  private final SaleRecord.Stamp stamp;
  private final RunningHash hasher = new RunningHash();

  public SaleRules(SaleBook book, Orders orders, SaleRecord.Stamp stamp) {
    this.book = book;
    this.orders = orders;
    this.stamp = stamp;
  }

  /** Begins the journal, and notes the time of a restore, unless this has happened. */
  public void begin() {
    if (book.count() == 0 || book.endsWithRestore()) {
      append(SaleRecord.Kind.BEGUN, null, null, null);
    }
  }

  /** Notes a restore. The caller then abandons all reserved checkouts. */
  public void restored() {
    append(SaleRecord.Kind.RESTORED, null, null, null);
  }

  /** Records a change of the access tokens, unless the journal has it. */
  public void change(TokenChange tokens) {
    if (book.byKey(tokens.id()) == null) {
      append(
          SaleRecord.Kind.TOKENS, new SaleRecord.Key(tokens.id(), tokens.id()), null, null, tokens);
    }
  }

  /** Ends reserved checkouts for good, before their deadlines. Only a restore does this. */
  public void abandon(List<Long> numbers) {
    book.reserved(numbers)
        .forEach(
            checkout ->
                change(
                    SaleRecord.Kind.EXPIRED, null, checkout.ended(Checkout.State.EXPIRED, true)));
  }

  /** Ends those of these different checkouts that are reserved beyond their deadlines. */
  public void expire(List<Long> numbers) {
    book.reserved(numbers).forEach(this::expireIfDue);
  }

  private CheckoutRow expireIfDue(CheckoutRow checkout) {
    return checkout.state() == Checkout.State.RESERVED && checkout.deadlineMs() <= stamp.timeMs()
        ? change(SaleRecord.Kind.EXPIRED, null, checkout.ended(Checkout.State.EXPIRED, false))
        : checkout;
  }

  /** Decides one request. The leader has made sure that its checkout or order exists. */
  public SaleAnswer decide(SaleStep step) {
    SaleAnswer repeated = book.repeat(step.request(), stamp.timeMs());
    if (repeated != null) {
      return repeated;
    }
    SaleStep.Held held = step.held();
    if (held != null && isVoid(held)) {
      return VOIDED;
    }
    return switch (step.request()) {
      case SaleRequest.Create create -> create(create, requireNonNull(step.held()));
      case SaleRequest.Purchase purchase -> purchase(purchase, requireNonNull(step.held()));
      case SaleRequest.Confirm confirm -> confirm(current(confirm), confirm.retry());
      case SaleRequest.Retake retake -> retake(current(retake), step.held());
      case SaleRequest.Release release -> release(current(release));
      case SaleRequest.Extend extend -> extend(current(extend), extend);
      case SaleRequest.Cancel cancel -> cancel(cancel, requireNonNull(step.bought()));
    };
  }

  /** Whether the leader must release the hold of a step that got this answer. */
  public static boolean releases(SaleStep.Held held, SaleAnswer answer) {
    return !(answer instanceof SaleAnswer.Done done
        && done.checkout().holdId().equals(held.holdId()));
  }

  private boolean isVoid(SaleStep.Held held) {
    return IntStream.range(0, held.terms().size())
        .anyMatch(i -> orders.isVoid(SaleIds.line(held.holdId(), i), held.askedAtMs()));
  }

  private CheckoutRow current(SaleRequest.ToCheckout request) {
    return expireIfDue(requireNonNull(book.checkout(request.checkout())));
  }

  private SaleAnswer create(SaleRequest.Create create, SaleStep.Held held) {
    CheckoutRow checkout =
        reserved(create.lines(), create.customer(), create.reference(), create.seconds(), held);
    List<Refusal.Line> over = overLimit(checkout, held);
    if (!over.isEmpty()) {
      return new SaleAnswer.OverLimit(over);
    }
    change(SaleRecord.Kind.RESERVED, create.key(), checkout);
    return create.confirm() ? confirm(checkout, false) : done(checkout);
  }

  private SaleAnswer purchase(SaleRequest.Purchase purchase, SaleStep.Held held) {
    if (orders.hasOrder(purchase.keyId())) {
      return OTHER_BODY;
    }
    if (book.forbids(purchase.keyId(), orders.nextNumber())) {
      return VOIDED;
    }
    CheckoutRow bought = reserved(List.of(purchase.line()), purchase.customer(), null, 0, held);
    List<Refusal.Line> over = overLimit(bought, held);
    return over.isEmpty()
        ? done(change(SaleRecord.Kind.PURCHASED, purchase.key(), confirmed(bought)))
        : new SaleAnswer.OverLimit(over);
  }

  private CheckoutRow reserved(
      List<Basket.Line> wanted,
      @Nullable String customer,
      @Nullable String reference,
      int seconds,
      SaleStep.Held held) {
    List<CheckoutRow.Line> lines = new ArrayList<>();
    for (Basket.Line line : wanted) {
      BasketHold.Terms terms = held.terms().get(lines.size());
      lines.add(
          new CheckoutRow.Line(
              line.name(), line.quantity(), terms.unitPriceCents(), terms.version()));
    }
    return new CheckoutRow(
        SaleIds.checkout(held.random(), book.count()),
        held.holdId(),
        Checkout.State.RESERVED,
        false,
        customer,
        reference,
        stamp.timeMs(),
        stamp.timeMs() + seconds * 1000L,
        -1,
        lines);
  }

  /** The catalog holds a product with a limit only for a customer. */
  private List<Refusal.Line> overLimit(CheckoutRow checkout, SaleStep.Held held) {
    if (checkout.customer() == null
        || held.terms().stream().allMatch(terms -> terms.limit() == 0)) {
      return List.of();
    }
    ToLongFunction<String> owned = new CustomerUnits(book, checkout.customer()).read();
    List<Refusal.Line> over = new ArrayList<>();
    for (int i = 0; i < checkout.lines().size(); i++) {
      long limit = held.terms().get(i).limit();
      if (limit > 0) {
        CheckoutRow.Line line = checkout.lines().get(i);
        long available = limit - owned.applyAsLong(line.name());
        if (available < line.quantity()) {
          over.add(new Refusal.Line(line.name(), line.quantity(), Math.max(0, available)));
        }
      }
    }
    return over;
  }

  private CheckoutRow confirmed(CheckoutRow checkout) {
    return checkout.confirmed(checkout.holdId(), checkout.lines(), orders.nextNumber());
  }

  private SaleAnswer confirm(CheckoutRow checkout, boolean retry) {
    return switch (checkout.state()) {
      case RESERVED -> done(change(SaleRecord.Kind.CONFIRMED, null, confirmed(checkout)));
      case CONFIRMED -> done(checkout);
      case RELEASED, EXPIRED ->
          retry && book.mayRetake(checkout) ? new SaleAnswer.Lapsed() : refuseForGood(checkout);
    };
  }

  /** The lines keep their prices: the catalog has held them only for the same total. */
  private SaleAnswer retake(CheckoutRow checkout, SaleStep.@Nullable Held held) {
    if (held == null || !book.mayRetake(checkout) || !overLimit(checkout, held).isEmpty()) {
      return confirm(checkout, false);
    }
    List<CheckoutRow.Line> lines = new ArrayList<>();
    for (CheckoutRow.Line line : checkout.lines()) {
      lines.add(
          new CheckoutRow.Line(
              line.name(),
              line.quantity(),
              line.unitPriceCents(),
              held.terms().get(lines.size()).version()));
    }
    // A doubtful hold is found through this key.
    SaleRecord.Key key = new SaleRecord.Key(checkout.id(), held.holdId());
    return done(
        change(
            SaleRecord.Kind.RETAKEN,
            key,
            checkout.confirmed(held.holdId(), lines, orders.nextNumber())));
  }

  private SaleAnswer release(CheckoutRow checkout) {
    return switch (checkout.state()) {
      case RESERVED ->
          done(
              change(
                  SaleRecord.Kind.RELEASED, null, checkout.ended(Checkout.State.RELEASED, false)));
      case RELEASED -> done(checkout);
      case CONFIRMED, EXPIRED -> refuseForGood(checkout);
    };
  }

  /** After this answer the shop refunds the payment, so no late confirm may succeed any more. */
  private SaleAnswer refuseForGood(CheckoutRow checkout) {
    if (book.mayRetake(checkout)) {
      change(SaleRecord.Kind.NOTED, null, checkout.ended(Checkout.State.EXPIRED, true));
    }
    return new SaleAnswer.Ended(checkout.state());
  }

  private SaleAnswer extend(CheckoutRow checkout, SaleRequest.Extend extend) {
    if (checkout.state() != Checkout.State.RESERVED) {
      return new SaleAnswer.Ended(checkout.state());
    }
    long deadlineMs =
        Math.min(
            stamp.timeMs() + extend.seconds() * 1000L,
            checkout.createdMs() + Basket.MAX_SECONDS * 1000L);
    if (deadlineMs > checkout.deadlineMs()) {
      return done(change(SaleRecord.Kind.EXTENDED, extend.key(), checkout.until(deadlineMs)));
    }
    append(SaleRecord.Kind.NOTED, extend.key(), null, null);
    return done(checkout);
  }

  private SaleAnswer cancel(SaleRequest.Cancel cancel, SaleRecord.Bought bought) {
    int remaining = book.remaining(bought.order());
    if (cancel.quantity() > remaining) {
      return new SaleAnswer.TooMany(remaining);
    }
    Cancellation made =
        new Cancellation(
            cancel.order(),
            cancel.quantity(),
            cancel.restock(),
            cancel.reason(),
            remaining - cancel.quantity());
    append(
        cancel.restock() ? SaleRecord.Kind.RETURNED : SaleRecord.Kind.WRITTEN_OFF,
        cancel.key(),
        null,
        new SaleRecord.Cancelled(bought, made));
    return new SaleAnswer.Cancelled(made, false);
  }

  private SaleAnswer done(CheckoutRow checkout) {
    return new SaleAnswer.Done(checkout, stamp.timeMs(), false);
  }

  private CheckoutRow change(
      SaleRecord.Kind kind, SaleRecord.@Nullable Key key, CheckoutRow checkout) {
    append(kind, key, checkout, null);
    return checkout;
  }

  private void append(
      SaleRecord.Kind kind,
      SaleRecord.@Nullable Key key,
      @Nullable CheckoutRow checkout,
      SaleRecord.@Nullable Cancelled cancelled) {
    append(kind, key, checkout, cancelled, null);
  }

  private void append(
      SaleRecord.Kind kind,
      SaleRecord.@Nullable Key key,
      @Nullable CheckoutRow checkout,
      SaleRecord.@Nullable Cancelled cancelled,
      @Nullable TokenChange tokens) {
    SaleRecord last = book.last();
    orders.append(
        new SaleRecord(
                book.count(),
                stamp,
                orders.nextNumber(),
                kind,
                key,
                checkout,
                cancelled,
                "",
                tokens)
            .after(hasher, last == null ? RunningHash.START : last.hash()));
  }
}
