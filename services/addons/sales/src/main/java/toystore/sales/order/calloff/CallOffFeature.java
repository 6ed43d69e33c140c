package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalWriter;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLogCommand;

/**
 * Applies the log entries for call-offs and payouts in one order replica. All their state is in the
 * journal, and this class keeps nothing in memory.
 */
public record CallOffFeature(JournalBook journal) implements OrderFeature {
  /**
   * The name of a list in the journal's index. The list has the number of the first record of every
   * call-off.
   */
  private static final UUID ALL = CheckoutIds.of("call-offs");

  @Override
  public List<Boolean> apply(OrderLogCommand.ToJournal command, JournalWriter writer) {
    if (command instanceof OrderLogCommand.RefundPool step) {
      return List.of(refund(step, writer));
    }
    return command instanceof OrderLogCommand.PayOut pay
        ? List.of(payOut(pay.request(), writer))
        : List.of();
  }

  /**
   * Applies one step of a call-off. Returns false, and changes nothing, if the call-off has changed
   * since the leader planned the step.
   *
   * <p>Every step writes a {@link PoolCalledOff} record before its refunds. The catalog applies the
   * records in order, so it always closes the pool before the refunded units return to the stock.
   */
  private boolean refund(OrderLogCommand.RefundPool step, JournalWriter writer) {
    PoolCalledOff next = step.next();
    if (!Objects.equals(journal.callOffOf(next.pool()), step.before())) {
      return false;
    }
    long first = next.first() == 0 ? journal.count() : next.first();
    writer.append(
        new PoolCalledOff(next.pool(), first, next.state(), next.start(), next.choices(), false));
    CallOffRules rules = new CallOffRules(journal, next);
    step.orders().forEach(order -> rules.refund(order, step.by(), writer));
    return true;
  }

  /**
   * After a restore, writes a new journal record for each call-off that was running when the backup
   * was made. The catalog closes the pool when it applies that record. This is needed because the
   * backup's journal can show that a call-off has begun, while the backup's catalog data still show
   * the pool as open.
   */
  @Override
  public void continueRestore(JournalWriter writer) {
    for (long first : journal.list(ALL, -1, Integer.MAX_VALUE)) {
      String pool = ((PoolCalledOff) journal.entry(first)).pool();
      long newest = journal.value(PoolCalledOff.indexId(PoolCalledOff.label(pool)));
      if (newest < journal.lastRestore()
          && journal.entry(newest) instanceof PoolCalledOff last
          && last.runs()) {
        writer.append(
            new PoolCalledOff(
                pool, last.first(), last.state(), last.start(), last.choices(), true));
      }
    }
  }

  private boolean payOut(PayoutMessage request, JournalWriter writer) {
    long owed = journal.value(PaidOut.indexId(request.order()));
    long byCard = requireNonNullElse(request.byCard(), 0L);
    if (owed <= byCard || journal.byKey(request.keyId()) != null) {
      return false;
    }
    writer.append(
        new PaidOut(request.key(), request.order(), owed - byCard, request.paidBy(), request.by()));
    if (byCard > 0) {
      writer.append(
          new PaidOut(
              request.key().ofNextPart(), request.order(), byCard, PaidBy.CARD, request.by()));
    }
    return true;
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    switch (record.entry()) {
      case PoolCalledOff step -> {
        UUID name = PoolCalledOff.indexId(PoolCalledOff.label(step.pool()));
        values.put(name, record.number());
        if (step.first() == record.number()) {
          lists.addAll(List.of(name, ALL));
        }
      }
      case OrderCancelled made when made.isOwed() -> {
        UUID name = PaidOut.indexId(made.cancellation().orderNumber());
        values.put(name, journal.value(name) + made.cents());
      }
      case PaidOut paid -> {
        values.put(PaidOut.indexId(paid.order()), 0L);
        lists.addAll(List.of(PaidOut.indexId(paid.order()), PaidOut.ALL));
      }
      default -> {}
    }
  }

  @Override
  public void add(JournalRecord record) {}
}
