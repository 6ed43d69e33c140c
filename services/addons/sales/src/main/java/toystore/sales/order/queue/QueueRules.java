package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElseGet;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.checkout.RequestKey;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.PoolDrawn;
import toystore.internal.stored.step.CheckoutStep;
import toystore.internal.stored.step.QueueRound;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Draw;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutRules;

/**
 * Applies the log entry of one <em>round</em>: a pass in which the order leader has served the
 * pools' queues (docs/internals/design/pools.md). The leader has already chosen whose turn it is.
 * These rules check that the assumptions of its plan still hold, and write the journal records.
 * They access neither storage nor network directly.
 */
public final class QueueRules {

  private static final CheckoutAnswer NO_TURN =
      new CheckoutAnswer.Undecided("the turn has not come about");

  private final CheckoutBook book;
  private final WaitingRoom room;
  private final JournalWriter writer;
  private final CheckoutRules sales;

  public QueueRules(CheckoutBook book, WaitingRoom room, JournalWriter writer) {
    this.book = book;
    this.room = room;
    this.writer = writer;
    this.sales = new CheckoutRules(book, writer);
  }

  /**
   * Returns the key of the journal record that gives a checkout its turn. If the catalog later asks
   * whether the turn's hold was used, the order log finds the record by this key.
   */
  public static UUID turnKey(UUID checkout) {
    return CheckoutIds.of("turn", checkout.toString());
  }

  /** Returns the checkout with this number, or null if it has left its queue. */
  static @Nullable CheckoutRow waiting(CheckoutBook book, long number) {
    return requireNonNull(book.lastChange(number)).entry() instanceof CheckoutEntry.Waiting first
        ? first.checkout()
        : null;
  }

  public QueueRound.Outcome decide(QueueRound round) {
    if (round.revision() != book.journal().value(WaitingRoom.REVISION)) {
      return new QueueRound.Outcome(false, List.of());
    }
    round.draws().forEach(this::draw);

    List<CheckoutAnswer> answers = new ArrayList<>();
    for (QueueRound.Step step : round.steps()) {
      CheckoutAnswer answer =
          switch (step) {
            case QueueRound.Turn turn -> turn(turn);
            case QueueRound.Enter enter ->
                requireNonNullElseGet(
                    book.repeat(enter.request(), writer.timeMs()), () -> enter(enter));
            case QueueRound.Pass pass -> sales.decide(pass.step(), pass.entry());
          };
      answers.add(answer);
      CheckoutStep.Held held =
          step instanceof QueueRound.Turn turn
              ? turn.held()
              : step instanceof QueueRound.Pass pass ? pass.step().held() : null;
      if (held != null && CheckoutRules.releases(held, answer)) {
        // This step has not used the units that were held for it. The plan may have skipped a
        // waiting checkout for lack of stock, and these units may be enough for that checkout. So
        // stop here, and let the leader plan again.
        return new QueueRound.Outcome(false, answers);
      }
    }
    round.ends().forEach(number -> end(number, false));
    return new QueueRound.Outcome(true, answers);
  }

  /**
   * Expires waiting checkouts during a restore. It takes as many from the start of the list as fit
   * into one {@link ByteBudget}.
   */
  void abandon(List<Long> numbers) {
    ByteBudget budget = new ByteBudget();
    numbers.stream()
        .takeWhile(number -> budget.tryAdd(book.journal().entry(number).bytes()))
        .forEach(number -> end(number, true));
  }

  private void draw(QueueRound.Opening opening) {
    Draw draw = new Draw(opening.pool(), opening.seed(), room.queue(opening.pool()).early());
    writer.append(new PoolDrawn(draw, opening.openings()));
  }

  private void end(long number, boolean byRestore) {
    CheckoutRow checkout = waiting(book, number);
    if (checkout != null) {
      writer.append(
          new CheckoutEntry.Left(checkout.ended(Checkout.State.EXPIRED, true), byRestore));
    }
  }

  private CheckoutAnswer turn(QueueRound.Turn turn) {
    CheckoutRow before = waiting(book, turn.number());
    CheckoutStep.Held held = turn.held();
    if (before == null || sales.isVoid(held) || !sales.overLimit(before, held).isEmpty()) {
      return NO_TURN;
    }
    QueueEntry entry = requireNonNull(before.entry());
    UUID key = turnKey(before.id());
    var basket =
        new CheckoutRequest.Create(
            key,
            before.basket(),
            before.customer(),
            before.reference(),
            entry.seconds(),
            null,
            false,
            false,
            before.paidBy());
    return done(
        new CheckoutEntry.Turn(
            new RequestKey(key, held.holdId()), sales.reserved(before.id(), basket, held, entry)));
  }

  private CheckoutAnswer enter(QueueRound.Enter enter) {
    CheckoutRequest.Create create = enter.request();
    List<CheckoutRow.Line> lines = new ArrayList<>();
    for (Basket.Line line : create.lines()) {
      lines.add(
          new CheckoutRow.Line(line.name(), line.quantity(), enter.prices().get(lines.size()), 0));
    }
    CheckoutRow checkout =
        new CheckoutRow(
            CheckoutIds.checkout(enter.random(), book.journal().count()),
            CheckoutRow.NO_HOLD,
            Checkout.State.WAITING,
            false,
            create.customer(),
            create.reference(),
            writer.timeMs(),
            0,
            -1,
            lines,
            null,
            enter.entry(),
            null,
            create.paidBy(),
            null);
    return done(new CheckoutEntry.Waiting(create.key(), checkout));
  }

  private CheckoutAnswer done(CheckoutEntry entry) {
    writer.append(entry);
    return new CheckoutAnswer.Done(entry.checkout(), writer.timeMs(), false);
  }
}
