package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.time.Deadline;
import toystore.node.rpc.LeaderClient;
import toystore.node.rpc.LeaderObserver;
import toystore.order.log.InstantLog;
import toystore.runtime.call.NodeCaller;
import toystore.sales.order.checkout.BasketClient;
import toystore.sales.order.checkout.CheckoutService;
import toystore.settings.Role;
import toystore.settings.StoreConfig;

/** The services of a new order leader, without threads, between a log and a played catalog. */
final class PlayedLeader {
  private static final StoreConfig CONFIG = StoreConfig.load(null);

  private final BasketClient baskets;
  private final CheckoutService sales;
  final QueueService queues;

  PlayedLeader(InstantLog log, PlayedCatalog catalog) {
    NodeCaller caller = (_, body, _) -> catalog.call(requireNonNull(body));
    baskets =
        new BasketClient(
            new LeaderClient(caller, () -> CONFIG, Role.CATALOG, LeaderObserver.NONE),
            catalog,
            log.state().journal());
    queues = new QueueService(log.state(), log.proposer(), baskets, new SharedRows(catalog));
    sales = new CheckoutService(log.state(), log.proposer(), baskets, queues, 1);
  }

  /** Does the leader's periodic work until nothing is left. */
  void settle() throws Exception {
    for (int calm = 0; calm < 2; ) {
      baskets.update(Deadline.in(Duration.ofMinutes(1)));
      queues.markStale();
      calm = queues.poll() ? 0 : calm + 1;
    }
  }

  List<CheckoutAnswer> decide(CheckoutRequest... requests) throws Exception {
    return sales.decide(List.of(requests), Deadline.in(Duration.ofMinutes(1)));
  }
}
