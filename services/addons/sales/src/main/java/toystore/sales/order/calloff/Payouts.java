package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.checkout.PaidBy;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.PaidOut;
import toystore.internal.stored.journal.WentBack;
import toystore.order.journal.JournalBook;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.leader.OrderProposer;
import toystore.protocol.api.Payout;
import toystore.protocol.api.Refusal;

/**
 * Reads the refunds that staff owe for an order, and records their payout. Both are stored in the
 * journal, so they remain after the order is archived.
 */
public record Payouts(OrderLog log, OrderProposer proposer, Duration timeout) {
  public Payout.Account account(long order) {
    requireOrder(order);
    JournalBook journal = log.journal();
    List<Payout> made =
        journal.list(PaidOut.indexId(order), -1, Integer.MAX_VALUE).stream()
            .map(number -> PaidOut.view(requireNonNull(journal.record(number))))
            .toList();
    BigDecimal owed = BigDecimal.valueOf(journal.value(PaidOut.indexId(order)), 2);
    String proof = requireNonNull(log.lookup().keptOrArchived(order)).proof();
    return new Payout.Account(order, owed, made, proof);
  }

  /**
   * Records the payout of all money that staff owe for an order. The request goes through the order
   * log, so that only one of two concurrent cashiers is told to pay.
   */
  public PayoutMessage.Answer pay(PayoutMessage request) throws Exception {
    if (proposer.stopsSales() && log.journal().byKey(request.keyId()) == null) {
      throw new ApiException(WentBack.LEADER_REFUSAL);
    }
    if (request.byCard() != null && log.journal().level() < FeatureLevel.SAFE_RESCUES) {
      throw ApiException.unavailable("this request needs all replicas upgraded");
    }
    boolean isNew =
        proposer.attempt(
            new OrderLogCommand.PayOut(proposer.timeMs(), System.currentTimeMillis(), request),
            timeout);
    JournalRecord made = log.journal().byKey(request.keyId());
    if (made == null) {
      requireOrder(request.order());
      if (request.byCard() != null && log.journal().value(PaidOut.indexId(request.order())) > 0) {
        throw ApiException.badRequest(PaidBy.TOO_MUCH_BY_CARD);
      }
      throw ApiException.refused(
          new ApiProblem(409, "nothing is owed for this order, so pay nothing"),
          Refusal.of(Refusal.Reason.ALREADY_REFUNDED));
    }
    if (!request.key().equals(made.entry().key())) {
      throw ApiException.keyReused();
    }
    return new PayoutMessage.Answer(PaidOut.view(made), !isNew);
  }

  private void requireOrder(long order) {
    if (order >= log.head().orders()) {
      throw ApiException.notFound("order not found", Long.toString(order), null);
    }
  }
}
