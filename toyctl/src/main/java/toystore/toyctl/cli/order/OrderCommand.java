package toystore.toyctl.cli.order;

import static java.util.Objects.requireNonNullElse;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.client.ToyStore;
import toystore.internal.time.Deadline;
import toystore.protocol.api.Order;
import toystore.protocol.api.Refund;
import toystore.protocol.api.Restore;
import toystore.runtime.logs.LogTime;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.NodeNameCandidates;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.context.WatchOption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.Lookups;
import toystore.toyctl.cluster.StoreCalls;
import toystore.toyctl.cluster.StoreErrors.Topic;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.origin.OrderOrigin;
import toystore.toyctl.cluster.origin.OrderOriginReader;

/** {@code toyctl order …} */
@Command(
    name = "order",
    description = "Shows, cancels and exchanges orders.",
    synopsisSubcommandLabel = "(get | list | export | why | cancel | exchange | payout)")
public final class OrderCommand {
  /** The number of orders that one request reads. */
  public static final int PAGE = 1_000;

  /**
   * Warns that a list of orders was cut off at its limit, and suggests the command that continues
   * it.
   *
   * @param command the command that continues the list, without {@code --after} and {@code --limit}
   */
  static void warnOfMoreOrders(CommandContext context, String command, long last, int limit) {
    context.output().warn("the list stops after " + limit + " orders, and more orders follow");
    context.output().hint(command + " --after " + last + " --limit " + limit);
  }

  /**
   * Warns a user who continues an earlier listing with {@code --after} that orders in that listing
   * may be lost. A restore drops the newest orders, and the store then uses their numbers again.
   * This method prints one warning for each restore that has set the next order number back to
   * {@code after} or below.
   */
  public static void warnOfRestores(CommandContext context, StoreCalls store, @Nullable Long after)
      throws InterruptedException {
    if (after == null) {
      return;
    }
    for (Restore restore :
        store.read(Topic.ORDER, "orders", context.timeout(), ToyStore::restores)) {
      if (restore.concerns(after)) {
        context
            .output()
            .warn(
                "the store was restored at "
                    + LogTime.text(
                        Instant.ofEpochMilli(restore.timeMs()), context.clients().shownZone())
                    + "; orders from "
                    + restore.firstOrder()
                    + " on that you read before then are lost");
      }
    }
  }

  /** {@code toyctl order get NUMBER} */
  @Command(
      name = "get",
      description = "Shows one order, with its cancelled units and the sum of its refunds.")
  public static final class GetCommand extends ToyctlCommand {
    /**
     * The current state of an order.
     *
     * @param cancelled the number of cancelled units, or null while the order replicas have no
     *     leader
     * @param refunded the sum of the refunds, or null if the store does not report it, for example
     *     to a client that lacks the role {@code sell}
     */
    record Row(
        long number,
        String name,
        int quantity,
        @Nullable Integer cancelled,
        @Nullable BigDecimal refunded) {}

    @Parameters(
        paramLabel = "NUMBER",
        description = "Number of the order; the first order has number 0.")
    private long number;

    @Option(
        names = "--cancellations",
        description = "List its cancellations and refunds instead, with their tickets and amounts.")
    private boolean cancellations;

    @Override
    public Integer call() throws InterruptedException {
      if (cancellations) {
        List<Refund> all = sales("order " + number, null, sales -> sales.tickets().refunds(number));
        output.rows(Refund.class, all, () -> RefundText.table(all, context.clients().shownZone()));
        return ExitCode.OK;
      }
      StoreCalls store = context.clients().store();
      Order order = Lookups.orderAtOnce(store, number, context.timeout());
      // The cancelled units are null while the order replicas have no leader. Skip the request for
      // the refunds then, because it would only wait for a leader.
      BigDecimal refunded =
          order.cancelled() == null ? null : store.readOrNull(context.timeout(), this::refunded);
      output.data(
          new Row(number, order.name(), order.quantity(), order.cancelled(), refunded),
          () -> table(order, refunded).render());
      return ExitCode.OK;
    }

    private BigDecimal refunded(ToyStore store) throws InterruptedException {
      return store.sales().tickets().refunds(number).stream()
          .map(Refund::amount)
          .reduce(new BigDecimal("0.00"), BigDecimal::add);
    }

    private TextTable table(Order order, @Nullable BigDecimal refunded) {
      if (!output.isWide()) {
        return new TextTable("NUMBER", "NAME", "QUANTITY", "CANCELLED", "REFUNDED")
            .row(number, order.name(), order.quantity(), order.cancelled(), refunded);
      }
      return new TextTable(
              "NUMBER",
              "NAME",
              "QUANTITY",
              "UNIT PRICE",
              "PLACED AT",
              "CUSTOMER",
              "REFERENCE",
              "CANCELLED",
              "PROOF",
              "REFUNDED")
          .row(
              number,
              order.name(),
              order.quantity(),
              order.unitPrice().amount(),
              order.placedAt(),
              order.customer(),
              order.reference(),
              order.cancelled(),
              order.proof(),
              refunded);
    }
  }

  /** {@code toyctl order why NUMBER} */
  @Command(
      name = "why",
      description = {
        "Explains how an order came into the order log.",
        "Shows which replica placed the order, its log entry, what became of the stock that was"
            + " held for it, and when each replica got the order."
      })
  public static final class WhyCommand extends ToyctlCommand {
    @Parameters(
        paramLabel = "NUMBER",
        description = "Number of the order; the first order has number 0.")
    private long number;

    @Override
    public Integer call() throws InterruptedException {
      Deadline deadline = Deadline.in(context.timeout());
      StoreConfig config = context.settings().load(OWN_PORTS);
      OrderOriginReader reader = new OrderOriginReader(config, context.clients().nodes(config));
      Optional<OrderOrigin> origin = number < 0 ? Optional.empty() : reader.read(number, deadline);
      if (origin.isEmpty()) {
        // No replica returned the order. Read it through a front end, which normally fails with the
        // proper error message. If this read succeeds, the order may have been placed just now, so
        // ask the replicas again.
        var _ = Lookups.orderAtOnce(context.clients().store(config), number, deadline.timeLimit());
        origin = reader.read(number, deadline);
      }
      OrderOrigin found =
          origin.orElseThrow(() ->
              new ToyctlException(
                  ExitCode.STATE_UNKNOWN,
                  "order " + number,
                  "the order exists, but no order replica answers this command",
                  "toyctl status"));
      StoreCalls store = context.clients().store(config);
      OrderOrigin whole =
          requireNonNullElse(store.readOrNull(context.timeout(), found::withSale), found);
      output.data(whole, () -> whole.text(context.clients().shownZone()));
      return ExitCode.OK;
    }
  }

  /** {@code toyctl order list} */
  @Command(name = "list", description = "Lists orders by number.")
  public static final class ListCommand extends ToyctlCommand {
    record ListedOrder(long number, String name, int quantity, @Nullable Integer cancelled) {}

    @Option(
        names = "--after",
        paramLabel = "NUMBER",
        description = "List only orders whose number is higher than NUMBER.")
    private @Nullable Long after;

    @Option(
        names = "--limit",
        paramLabel = "N",
        description =
            "Maximum number of orders (default: 100). If more orders follow, a message says so.")
    private int limit = 100;

    @Option(
        names = "--replica",
        paramLabel = "NODE|all",
        completionCandidates = NodeNameCandidates.OrderReplicas.class,
        description =
            "List the orders as this order replica has logged them, without their cancellations, or all replicas side by side. If a replica does not"
                + " answer, the list comes from a copy of its H2 file, which can lack the last"
                + " orders before a crash.")
    private @Nullable String replica;

    @Mixin private final WatchOption watch = new WatchOption();

    @Override
    public Integer call() throws Exception {
      return watch.repeat(context, this::list);
    }

    private int list() throws InterruptedException {
      if (limit < 1) {
        throw usage("--limit", "must be at least 1");
      }
      if (replica != null) {
        return new ReplicaListing(context, Math.max(-1, requireNonNullElse(after, -1L)), limit)
            .print(replica);
      }
      List<ListedOrder> orders = new ArrayList<>();
      Deadline deadline = Deadline.in(context.timeout());
      StoreCalls store = context.clients().store();
      warnOfRestores(context, store, after);
      Long last = after;
      // The command requests one additional order, to learn whether more orders follow.
      while (orders.size() <= limit) {
        int wanted = (int) Math.min(PAGE, limit + 1L - orders.size());
        Long from = last;
        List<Order> page =
            store.read(
                Topic.ORDER, "orders", deadline.timeLimit(), shop -> shop.orders(from, wanted));
        for (Order order : page) {
          orders.add(
              new ListedOrder(order.number(), order.name(), order.quantity(), order.cancelled()));
        }
        if (page.size() < wanted) {
          break;
        }
        last = page.getLast().number();
      }
      List<ListedOrder> listed = orders.subList(0, Math.min(limit, orders.size()));
      output.rows(ListedOrder.class, listed, () -> table(listed).render());
      if (listed.size() < orders.size()) {
        warnOfMoreOrders(context, "toyctl order list", listed.getLast().number(), limit);
      }
      return ExitCode.OK;
    }

    private static TextTable table(List<ListedOrder> orders) {
      TextTable table = new TextTable("NUMBER", "NAME", "QUANTITY", "CANCELLED");
      for (ListedOrder order : orders) {
        table.row(order.number(), order.name(), order.quantity(), order.cancelled());
      }
      return table;
    }
  }
}
