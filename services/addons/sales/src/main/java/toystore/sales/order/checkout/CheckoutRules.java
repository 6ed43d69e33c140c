package toystore.sales.order.checkout;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.ExchangeLink;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.Extension;
import toystore.internal.stored.journal.ExtensionNoted;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Refusal;

/**
 * Decides the checkouts and cancellations of one log entry (docs/internals/design/checkout.md). The
 * rules access neither storage nor network directly, so that tests can run them on a model of the
 * store.
 */
public final class CheckoutRules {
  /** The answer to a request whose key has already been used for a different request. */
  public static final CheckoutAnswer OTHER_BODY =
      new CheckoutAnswer.Failed(ApiException.keyReused().problem());

  /**
   * The refusal of too many extensions. It uses the general answer {@code Failed}, because an older
   * front end could not decode a new type of answer.
   */
  private static final CheckoutAnswer NO_MORE_EXTENSIONS =
      new CheckoutAnswer.Failed(
          new ApiProblem(
              409,
              "a checkout can be extended at most "
                  + Basket.MAX_EXTENSIONS
                  + " times; this one keeps its deadline, and can still be confirmed or released"));

  private static final CheckoutAnswer VOIDED =
      new CheckoutAnswer.Undecided("the hold of this request was released");

  private final CheckoutBook book;
  private final JournalWriter writer;
  private final JournalWriter.Orders orders;

  public CheckoutRules(CheckoutBook book, JournalWriter writer) {
    this.book = book;
    this.writer = writer;
    this.orders = writer.orders();
  }

  /**
   * Expires reserved checkouts regardless of their deadlines. Unlike a normal expiry, this is
   * final: a payment that arrives late cannot confirm them. Only a restore does this.
   */
  public void abandon(List<Long> numbers) {
    book.reserved(numbers)
        .forEach(checkout ->
            change(new CheckoutEntry.Expired(checkout.ended(Checkout.State.EXPIRED, true))));
  }

  /**
   * Expires the checkouts with these numbers that are reserved and past their deadlines. The list
   * must have no duplicates.
   */
  public void expire(List<Long> numbers) {
    book.reserved(numbers).forEach(this::expireIfDue);
  }

  private CheckoutRow expireIfDue(CheckoutRow checkout) {
    return checkout.state() == Checkout.State.RESERVED && checkout.deadlineMs() <= writer.timeMs()
        ? change(new CheckoutEntry.Expired(checkout.ended(Checkout.State.EXPIRED, false)))
        : checkout;
  }

  /** Decides one request. The leader has made sure that its checkout or order exists. */
  public CheckoutAnswer decide(CheckoutStep step) {
    return decide(step, null);
  }

  /**
   * Like {@link #decide(CheckoutStep)}, but also handles a basket that is willing to wait in a
   * queue and gets its units at once. For such a basket, {@code entry} has the queue's details.
   * Otherwise it is null.
   */
  public CheckoutAnswer decide(CheckoutStep step, @Nullable QueueEntry entry) {
    CheckoutAnswer repeated = book.repeat(step.request(), writer.timeMs());
    if (repeated != null) {
      return repeated;
    }
    CheckoutStep.Held held = step.held();
    if (held != null && isVoid(held)) {
      return VOIDED;
    }
    return switch (step.request()) {
      case CheckoutRequest.Create create -> create(create, requireNonNull(step.held()), entry);
      case CheckoutRequest.Purchase purchase -> purchase(purchase, requireNonNull(step.held()));
      case CheckoutRequest.Confirm confirm -> confirm(current(confirm), confirm.retry());
      case CheckoutRequest.Retake retake -> retake(current(retake), step.held(), step.cause());
      case CheckoutRequest.Release release -> release(current(release));
      case CheckoutRequest.Extend extend -> extend(current(extend), extend);
      case CheckoutRequest.Cancel cancel ->
          book.refunds().decide(book.journal(), writer, cancel, requireNonNull(step.bought()));
      case CheckoutRequest.Exchange exchange ->
          new ExchangeRules(book, writer, this)
              .decide(exchange, requireNonNull(step.bought()), held);
    };
  }

  /**
   * Returns whether the leader must release a hold, because the request that got this answer has
   * not used it.
   */
  public static boolean releases(CheckoutStep.Held held, CheckoutAnswer answer) {
    return !(answer instanceof CheckoutAnswer.Done done
        && done.checkout().holdId().equals(held.holdId()));
  }

  /**
   * Returns whether a basket's hold must not be used, because the catalog may already have put a
   * part of the held units back on sale. The hold of each line and each pool is checked.
   */
  public boolean isVoid(CheckoutStep.Held held) {
    for (UUID id : held.holds()) {
      if (orders.isVoid(id, held.askedAtMs())) {
        return true;
      }
    }
    return false;
  }

  private CheckoutRow current(CheckoutRequest.ToCheckout request) {
    return expireIfDue(requireNonNull(book.checkout(request.checkout())));
  }

  private CheckoutAnswer create(
      CheckoutRequest.Create create, CheckoutStep.Held held, @Nullable QueueEntry entry) {
    CheckoutRow checkout = reserved(newId(held), create, held, entry);
    List<Refusal.Line> over = overLimit(checkout, held);
    if (!over.isEmpty()) {
      return new CheckoutAnswer.OverLimit(over);
    }
    change(new CheckoutEntry.Reserved(create.key(), checkout));
    return create.confirm() ? confirm(checkout, false) : done(checkout);
  }

  private CheckoutAnswer purchase(CheckoutRequest.Purchase purchase, CheckoutStep.Held held) {
    if (orders.hasOrder(purchase.keyId())) {
      return OTHER_BODY;
    }
    if (orders.isOutdated(purchase.keyId())) {
      return VOIDED;
    }
    var basket =
        new CheckoutRequest.Create(
            purchase.keyId(), List.of(purchase.line()), purchase.customer(), null, 0, null, true);
    CheckoutRow bought = reserved(newId(held), basket, held, null);
    List<Refusal.Line> over = overLimit(bought, held);
    return over.isEmpty()
        ? done(change(new CheckoutEntry.Purchased(purchase.key(), confirmed(bought))))
        : new CheckoutAnswer.OverLimit(over);
  }

  private UUID newId(CheckoutStep.Held held) {
    return CheckoutIds.checkout(held.random(), book.journal().count());
  }

  /**
   * Builds a checkout that is reserved from the time of this log entry, at the prices of its hold.
   */
  public CheckoutRow reserved(
      UUID id, CheckoutRequest.Create create, CheckoutStep.Held held, @Nullable QueueEntry entry) {
    List<CheckoutRow.Line> lines = new ArrayList<>();
    for (Basket.Line line : create.lines()) {
      BasketHold.Quote quoted = held.terms().get(lines.size());
      lines.add(
          new CheckoutRow.Line(
              line.name(), line.quantity(), quoted.unitPriceCents(), quoted.version()));
    }
    return new CheckoutRow(
        id,
        held.holdId(),
        Checkout.State.RESERVED,
        false,
        create.customer(),
        create.reference(),
        writer.timeMs(),
        writer.timeMs() + create.seconds() * 1000L,
        -1,
        lines,
        held.shares(),
        entry,
        null,
        create.paidBy(),
        null);
  }

  /**
   * Returns the products and pools whose limit per customer this checkout would exceed. A checkout
   * without a customer needs no check: if any of its products or pools had such a limit, the
   * catalog would have refused its hold.
   */
  public List<Refusal.Line> overLimit(CheckoutRow checkout, CheckoutStep.Held held) {
    return overLimit(checkout, held, null);
  }

  /**
   * Returns the products and pools whose limit per customer the new tickets of an exchange would
   * exceed. {@code brought} has the units of the old tickets. The customer gives these units up, so
   * they do not count towards the limits.
   */
  List<Refusal.Line> overLimit(
      CheckoutRow checkout, CheckoutStep.Held held, @Nullable List<Basket.Line> brought) {
    record Limited(String name, int units, long limit) {}
    List<Limited> limited = new ArrayList<>();
    for (CheckoutRow.Line line : checkout.lines()) {
      limited.add(
          new Limited(line.name(), line.quantity(), held.terms().get(limited.size()).limit()));
    }
    if (held.pools() != null) {
      held.pools()
          .forEach(pool ->
              limited.add(new Limited(pool.share().name(), pool.share().units(), pool.limit())));
    }
    limited.removeIf(each -> each.limit() == 0);
    if (checkout.customer() == null || limited.isEmpty()) {
      return List.of();
    }
    ToLongFunction<String> owned = new CustomerUnits(book, checkout.customer()).read();
    List<Refusal.Line> over = new ArrayList<>();
    for (Limited each : limited) {
      long available =
          each.limit()
              - owned.applyAsLong(each.name())
              + ExchangeLink.unitsOf(each.name(), brought);
      if (available < each.units()) {
        over.add(new Refusal.Line(each.name(), each.units(), Math.max(0, available)));
      }
    }
    return Collections.unmodifiableList(over);
  }

  CheckoutRow confirmed(CheckoutRow checkout) {
    return checkout.confirmed(
        checkout.holdId(), checkout.lines(), checkout.pools(), orders.nextNumber());
  }

  private CheckoutAnswer confirm(CheckoutRow checkout, boolean retry) {
    return switch (checkout.state()) {
      case RESERVED -> done(change(new CheckoutEntry.Confirmed(confirmed(checkout))));
      case CONFIRMED -> done(checkout);
      case WAITING -> stillWaits(checkout);
      case RELEASED, EXPIRED ->
          retry && book.mayRetake(checkout)
              ? new CheckoutAnswer.Lapsed()
              : refuseForGood(checkout, null);
    };
  }

  private static CheckoutAnswer stillWaits(CheckoutRow checkout) {
    return new CheckoutAnswer.Barred(
        Refusal.Reason.WAITING, requireNonNull(checkout.entry()).pool(), null);
  }

  /**
   * Confirms an expired checkout with a new hold, because its payment has arrived late. The lines
   * keep their original prices: the catalog has granted the hold only if the current total is not
   * higher.
   */
  private CheckoutAnswer retake(
      CheckoutRow checkout, CheckoutStep.@Nullable Held held, Refusal.@Nullable Reason cause) {
    if (!book.mayRetake(checkout)) {
      return confirm(checkout, false);
    }
    if (held == null) {
      return refuseForGood(checkout, cause);
    }
    if (!overLimit(checkout, held).isEmpty()) {
      boolean hasCause = book.journal().level() >= FeatureLevel.POOLS;
      return refuseForGood(checkout, hasCause ? Refusal.Reason.LIMIT_EXCEEDED : null);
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
    // The leader used the checkout's id as the key when it requested this hold, so store the record
    // under the same key. If the catalog later asks whether the hold was used, the order log finds
    // the record by that key.
    RequestKey key = new RequestKey(checkout.id(), held.holdId());
    CheckoutRow confirmed =
        checkout.confirmed(held.holdId(), lines, held.shares(), orders.nextNumber());
    return done(change(new CheckoutEntry.Retaken(key, confirmed)));
  }

  private CheckoutAnswer release(CheckoutRow checkout) {
    return switch (checkout.state()) {
      case RESERVED ->
          done(change(new CheckoutEntry.Released(checkout.ended(Checkout.State.RELEASED, false))));
      case RELEASED -> done(checkout);
      case WAITING ->
          done(
              change(
                  new CheckoutEntry.Left(checkout.ended(Checkout.State.RELEASED, false), false)));
      case CONFIRMED, EXPIRED -> refuseForGood(checkout, null);
    };
  }

  /**
   * Answers that the checkout has ended, and closes it for good if it is expired. After this answer
   * the shop refunds the payment, so no late confirm may succeed any more.
   */
  private CheckoutAnswer refuseForGood(CheckoutRow checkout, Refusal.@Nullable Reason cause) {
    CheckoutRow ended =
        book.mayRetake(checkout)
            ? change(new CheckoutEntry.Closed(checkout.refused(cause)))
            : checkout;
    return new CheckoutAnswer.Ended(ended.state(), ended.cause());
  }

  private CheckoutAnswer extend(CheckoutRow checkout, CheckoutRequest.Extend extend) {
    if (checkout.state() == Checkout.State.WAITING) {
      return stillWaits(checkout);
    }
    if (checkout.state() != Checkout.State.RESERVED) {
      return new CheckoutAnswer.Ended(checkout.state());
    }
    long deadlineMs =
        Math.min(
            writer.timeMs() + extend.seconds() * 1000L,
            checkout.createdMs() + Basket.MAX_SECONDS * 1000L);
    if (book.journal().level() >= FeatureLevel.SMALL_EXTENSIONS) {
      return extendTo(Math.max(deadlineMs, checkout.deadlineMs()), checkout, extend.key());
    }
    if (deadlineMs > checkout.deadlineMs()) {
      return done(change(new CheckoutEntry.Extended(extend.key(), checkout.until(deadlineMs))));
    }
    writer.append(new ExtensionNoted(extend.key()));
    return done(checkout);
  }

  /**
   * Records an extension, unless the checkout has reached the maximum number of extensions. An
   * extension that does not move the deadline counts towards that maximum too, because it also adds
   * a permanent journal record, which stores the request's key.
   */
  private CheckoutAnswer extendTo(long deadlineMs, CheckoutRow checkout, RequestKey key) {
    JournalRecord last = requireNonNull(book.lastChange(checkout.number()));
    Extension earlier = last.entry() instanceof Extension extension ? extension : null;
    int count = earlier == null ? 1 : earlier.count() + 1;
    if (count > Basket.MAX_EXTENSIONS) {
      return NO_MORE_EXTENSIONS;
    }
    long base = earlier == null ? last.number() : earlier.base();
    boolean longer = deadlineMs > checkout.deadlineMs();
    writer.append(new Extension(key, checkout.number(), base, count, deadlineMs, longer));
    return done(checkout.until(deadlineMs));
  }

  private CheckoutAnswer done(CheckoutRow checkout) {
    return new CheckoutAnswer.Done(checkout, writer.timeMs(), false);
  }

  private CheckoutRow change(CheckoutEntry entry) {
    writer.append(entry);
    return entry.checkout();
  }
}
