package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.internal.id.Uuids;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.BoughtOrder;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.CheckoutStep;
import toystore.order.journal.Journal;
import toystore.order.log.FullOrders;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOff;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Refund;
import toystore.sales.message.CallOffMessage;
import toystore.sales.order.payment.Payments;

/** A real order log beside a played catalog with three evenings, and a share of the first. */
final class PlayedSeason implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(1);

  final InstantLog log;
  final Map<String, List<String>> uses =
      new HashMap<>(
          Map.of("Adult", List.of("Fri"), "Pass", List.of("Fri", "Public", "Sat", "Sun")));
  final Map<String, CallOffState> marks = new ConcurrentHashMap<>();
  final List<String> evenings = new ArrayList<>(List.of("Fri", "Sat", "Sun"));
  final Map<String, Long> closes = new HashMap<>();
  long held;
  @Nullable Long number;

  private int unitCents = 1;
  private CallOffService leader;
  private long followed;

  PlayedSeason(Path directory) {
    this(directory, FeatureLevel.NEWEST);
  }

  PlayedSeason(Path directory, int level) {
    log = new InstantLog(directory);
    submit(new OrderLogCommand.RaiseLevel(nowMs(), 1, level));
    leader = newLeader();
  }

  void upgrade() {
    submit(new OrderLogCommand.RaiseLevel(nowMs(), 1, FeatureLevel.NEWEST));
  }

  /** Continues with a leader whose setting {@code currency} has this smallest unit. */
  void leadWithUnit(int cents) {
    unitCents = cents;
    leader = newLeader();
  }

  long nowMs() {
    return log.state().nowMs();
  }

  Journal.View journal() {
    return log.state().journal();
  }

  void submit(OrderLogCommand command) {
    log.commit(command);
  }

  CallOffService newLeader() {
    return new CallOffService(
        log.state(), log.proposer(), (_, _) -> rows(), _ -> follow(), _ -> 3, unitCents);
  }

  /** Continues with only what the file has. */
  void failOver() {
    log.restart();
    leader = newLeader();
  }

  private synchronized void follow() {
    for (; followed < journal().count(); followed++) {
      StockMove.Closing closing = journal().entry(followed).move(0).closing();
      if (closing != null) {
        marks.put(closing.pool(), closing.state());
      }
    }
  }

  PoolChanges.Page rows() {
    List<Stock> rows = new ArrayList<>();
    Stream.of("Fri", "Sat", "Sun")
        .forEach(name -> rows.add(row(name, evenings.contains(name) ? 1L : null, null)));
    rows.add(row("Public", null, "Fri"));
    uses.keySet().forEach(name -> rows.add(row(name, null, null)));
    return new PoolChanges.Page(new UUID(1, 1), 0, true, rows, List.of());
  }

  private Stock row(String name, @Nullable Long startsMs, @Nullable String partOf) {
    List<PoolUse> pools =
        uses.getOrDefault(name, List.of()).stream().map(pool -> new PoolUse(pool, 1)).toList();
    var described = new Description(null, null, null, startsMs, partOf, null);
    var setup =
        new SaleSetup(
            !uses.containsKey(name),
            pools,
            null,
            closes.get(name),
            true,
            false,
            false,
            0,
            0,
            null,
            described,
            marks.get(name),
            false);
    return new Stock(name, 99_999, 0, 0, held, 0, 1, false, null, null, null, null, setup);
  }

  CheckoutStep.Held hold(String product, int tickets, long cents) {
    return hold(List.of(new CheckoutRow.Line(product, tickets, cents, 1)));
  }

  private CheckoutStep.Held hold(List<CheckoutRow.Line> lines) {
    Map<String, List<PoolShare.Part>> parts = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      for (String pool : requireNonNull(uses.get(lines.get(i).name()))) {
        parts.computeIfAbsent(pool, _ -> new ArrayList<>()).add(new PoolShare.Part(i, 1));
      }
    }
    List<BasketHold.HeldPool> pools = new ArrayList<>();
    parts.forEach((pool, some) -> {
      int units = some.stream().mapToInt(part -> lines.get(part.line()).quantity()).sum();
      pools.add(new BasketHold.HeldPool(new PoolShare(pool, units, some), 0));
    });
    return new CheckoutStep.Held(
        Uuids.fresh(),
        log.state().logTimeMs(),
        Uuids.fresh(),
        lines.stream().map(line -> new BasketHold.Quote(line.unitPriceCents(), 1, 0)).toList(),
        pools);
  }

  CheckoutAnswer decide(CheckoutStep step) throws Exception {
    return log.proposer().sell(List.of(step), List.of(), TIMEOUT).getFirst();
  }

  UUID reserve(String product, int tickets, long cents, @Nullable String reference)
      throws Exception {
    var create =
        new CheckoutRequest.Create(
            Uuids.fresh(),
            List.of(new Basket.Line(product, tickets)),
            null,
            reference,
            600,
            null,
            false);
    return ((CheckoutAnswer.Done)
            decide(new CheckoutStep(create, hold(product, tickets, cents), null)))
        .checkout()
        .id();
  }

  CheckoutAnswer confirm(UUID checkout) throws Exception {
    return decide(new CheckoutStep(new CheckoutRequest.Confirm(checkout, false), null, null));
  }

  void sell(String product, int tickets, long cents) throws Exception {
    confirm(reserve(product, tickets, cents, null));
  }

  CheckoutRow sell(List<CheckoutRow.Line> lines, @Nullable String label) throws Exception {
    var create =
        new CheckoutRequest.Create(
            Uuids.fresh(), basket(lines), null, null, 600, null, true, false, label);
    return ((CheckoutAnswer.Done) decide(new CheckoutStep(create, hold(lines), null))).checkout();
  }

  CheckoutAnswer exchange(
      long order, List<Integer> units, List<CheckoutRow.Line> lines, @Nullable String label)
      throws Exception {
    return exchange(order, units, lines, label, null);
  }

  CheckoutAnswer exchange(
      long order,
      List<Integer> units,
      List<CheckoutRow.Line> lines,
      @Nullable String label,
      @Nullable Long byCard)
      throws Exception {
    var exchange =
        new CheckoutRequest.Exchange(
            Uuids.fresh(), order, units, basket(lines), null, label, true, null, byCard);
    BoughtOrder old = bought(order);
    old = old.withLabel(new FullOrders(journal()).paidBy(old.order()));
    return decide(new CheckoutStep(exchange, hold(lines), withPayment(old)));
  }

  CheckoutAnswer cancel(long order, int tickets, @Nullable RefundDetails setup) throws Exception {
    var cancel =
        new CheckoutRequest.Cancel(Uuids.fresh(), order, tickets, false, null, setup, null, null);
    BoughtOrder bought = withPayment(bought(order));
    return decide(
        new CheckoutStep(
            cancel,
            null,
            cancel.hasPartByCard() ? Payments.withPayment(bought, journal()) : bought));
  }

  /** A leader of release 1.3.0 logged no payment. */
  private BoughtOrder withPayment(BoughtOrder bought) {
    return journal().level() < FeatureLevel.PAYMENTS
        ? bought
        : Payments.addTo(Payments.inUnit(bought, journal(), unitCents), journal());
  }

  private static List<Basket.Line> basket(List<CheckoutRow.Line> lines) {
    return lines.stream().map(line -> new Basket.Line(line.name(), line.quantity())).toList();
  }

  BoughtOrder bought(long order) {
    return new FullOrders(journal()).bought(requireNonNull(log.state().lookup().byNumber(order)));
  }

  void refund(long order, int tickets, long cents, @Nullable String once) throws Exception {
    var setup = new RefundDetails(null, false, cents, true, once);
    assertThat(cancel(order, tickets, setup)).isInstanceOf(CheckoutAnswer.Refunded.class);
  }

  void archive(long end) throws Exception {
    String hash = requireNonNull(log.state().lookup().byNumber(end - 1)).hash();
    assertThat(log.proposer().archive(log.state().archived(), end, hash)).isEqualTo(end);
    log.state().persist().join();
  }

  /** A request such as "Fri Pass=1000 cancel dry": cents for a product, and a choice for others. */
  CallOffMessage request(String text) {
    List<String> words = List.of(text.split(" "));
    List<CallOffChoices.Named> named =
        words.stream()
            .filter(word -> word.contains("="))
            .map(word -> word.split("=", 2))
            .map(pair ->
                new CallOffChoices.Named(
                    pair[0], CallOffChoices.Choice.each(Long.parseLong(pair[1]))))
            .toList();
    var others =
        words.contains("cancel")
            ? CallOffChoices.Choice.CANCEL
            : words.contains("fair") ? CallOffChoices.Choice.FAIR_SHARE : null;
    return new CallOffMessage(
        words.getFirst(),
        number,
        new CallOffChoices(named, others),
        words.contains("dry"),
        "ann",
        TIMEOUT.toMillis());
  }

  /** Sends one request that has time for only the smallest step. */
  CallOff step(String request) throws Exception {
    return leader.work(request(request), Duration.ZERO);
  }

  CallOff stepUntil(String request, Predicate<CallOff> reached) throws Exception {
    for (int steps = 0; steps < 10_000; steps++) {
      CallOff answer = step(request);
      if (reached.test(answer)) {
        return answer;
      }
    }
    throw new AssertionError("the call-off does not get on");
  }

  CallOff callOff(String request) throws Exception {
    return stepUntil(request, CallOff::done);
  }

  /** The refunds that call-offs have made. */
  List<Refund> refunds() {
    return journal()
        .between(0, journal().count())
        .filter(record -> record.entry() instanceof OrderCancelled)
        .map(record -> new FullOrders(journal()).refund(record, null))
        .filter(made -> made.calledOff() != null)
        .toList();
  }

  /** The order, the cancelled tickets and the amount of each of these refunds. */
  List<String> refunded() {
    return refunds().stream()
        .map(made -> made.orderNumber() + ": " + made.quantity() + " for " + made.amount())
        .toList();
  }

  @Override
  public void close() {
    log.close();
  }
}
