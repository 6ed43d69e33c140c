package toystore.order.token;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.message.purchase.PurchaseRequest;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.KeyIds;
import toystore.internal.stored.token.TokenTable;
import toystore.internal.time.Deadline;
import toystore.order.log.OrderLog;
import toystore.order.log.leader.BatchDecider;
import toystore.replica.StartupWait;

/**
 * Makes the idempotency keys of purchases separate for each client
 * (docs/internals/design/node.md#tokens).
 *
 * <p>A front end derives an order id from the key alone. This is the <i>shared id</i>, because it
 * is the same for all clients. A store uses shared ids until the <i>takeover</i>, which is the Raft
 * log entry that moves the access tokens from the hosts' files into the journal. After the
 * takeover, this class replaces the shared id by an id that is derived from the key and the
 * client's name.
 *
 * <p>A key never has an order under both ids. If an order with the shared id already exists, a
 * purchase keeps that id, so that a retry still finds the order. If a purchase with a shared id is
 * still in progress at the takeover, the replicas refuse to place its order. The front end then
 * repeats the purchase, which gets the client's own id.
 *
 * <p>A change of products also gets its id from a key, and the catalog looks for both ids to
 * recognise a repeated change. Checkouts and cancellations never use shared ids.
 */
public final class ClientKeys {
  private static final String AGAIN = "keys now belong to their clients";

  private final OrderLog log;
  private final TokenFeature tokens;
  private final boolean encrypted;
  private final StartupWait newStore = new StartupWait();

  public ClientKeys(OrderLog log, boolean encrypted) {
    this.log = log;
    this.tokens = log.feature(TokenFeature.class);
    this.encrypted = encrypted;
  }

  /**
   * Replaces the shared id of each purchase by its client's own id where needed, and lets the
   * service decide the batch.
   */
  public List<PurchaseRequest.Answer> buy(
      List<PurchaseRequest> batch,
      BatchDecider<PurchaseRequest, PurchaseRequest.Answer> service,
      Deadline deadline)
      throws Exception {
    TokenTable before = table();
    if (before.takenOver()
        && encrypted
        && batch.stream().anyMatch(p -> p.client() == null && KeyIds.isShared(p.orderId()))) {
      // The front end has not learned of the takeover yet, so it has not sent the clients' names.
      // Leave the purchases undecided, so that it repeats them.
      return batch.stream()
          .<PurchaseRequest.Answer>map(_ -> new PurchaseRequest.Undecided(AGAIN))
          .toList();
    }
    return decide(
        before,
        batch,
        p -> new PurchaseRequest(orderId(before, p.orderId(), p.client()), p.name(), p.quantity()),
        service,
        deadline,
        answer -> answer instanceof PurchaseRequest.Placed,
        new PurchaseRequest.Undecided(AGAIN));
  }

  public List<CheckoutAnswer> sell(
      List<CheckoutRequest> batch,
      BatchDecider<CheckoutRequest, CheckoutAnswer> service,
      Deadline deadline)
      throws Exception {
    TokenTable before = table();
    return decide(
        before,
        batch,
        request ->
            request instanceof CheckoutRequest.Purchase p
                ? new CheckoutRequest.Purchase(
                    orderId(before, p.keyId(), p.client()), p.line(), p.customer(), null)
                : request,
        service,
        deadline,
        answer ->
            answer instanceof CheckoutAnswer.Done || answer instanceof CheckoutAnswer.Refunded,
        new CheckoutAnswer.Undecided(AGAIN));
  }

  /**
   * Returns the current access tokens. In an encrypted store without orders, this first waits
   * briefly for the takeover, so that a new store never has orders with shared ids.
   */
  private TokenTable table() throws InterruptedException {
    if (encrypted && log.head().orders() == 0) {
      var _ = newStore.becomesReady(() -> tokens.table().takenOver());
    }
    return tokens.table();
  }

  /**
   * Assigns the order ids, and lets the service decide the batch. If the takeover happens while the
   * service decides, each refusal is replaced by {@code undecided}. Such a refusal could be wrong:
   * the service has looked only for the shared id, but a retry of the purchase may meanwhile have
   * placed an order under the client's own id.
   */
  private <R, A> List<A> decide(
      TokenTable before,
      List<R> batch,
      UnaryOperator<R> withOrderId,
      BatchDecider<R, A> service,
      Deadline deadline,
      Predicate<A> succeeded,
      A undecided)
      throws Exception {
    List<A> answers = service.decide(batch.stream().map(withOrderId).toList(), deadline);
    return before.takenOver() == tokens.table().takenOver()
        ? answers
        : answers.stream().map(answer -> succeeded.test(answer) ? answer : undecided).toList();
  }

  private UUID orderId(TokenTable table, UUID sent, @Nullable String client) {
    return !table.takenOver()
            || !KeyIds.isShared(sent)
            || (table.ordersBefore() > 0 && !log.lookup().existing(List.of(sent)).isEmpty())
        ? sent
        : KeyIds.ofClient(client == null ? KeyIds.ANONYMOUS : client, sent);
  }
}
