package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.DurableFiles;
import toystore.internal.codec.RunningHash;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.calloff.CallOffChoices;
import toystore.internal.stored.calloff.PayoutMessage;
import toystore.internal.stored.calloff.PoolOrder;
import toystore.internal.stored.catalog.Door;
import toystore.internal.stored.catalog.Hold;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.QueueEntry;
import toystore.internal.stored.checkout.RefundDetails;
import toystore.internal.stored.journal.PoolCalledOff;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.stored.step.QueueRound;
import toystore.internal.stored.token.StoredToken;
import toystore.internal.stored.token.TokenChange;
import toystore.internal.time.Deadline;
import toystore.order.log.FullOrders;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestBackup;
import toystore.order.log.recovery.OrderRecovery;
import toystore.protocol.api.Basket;
import toystore.protocol.api.CallOffState;
import toystore.protocol.api.Checkout;
import toystore.sales.message.TicketRequest;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.ticket.OrderTickets;
import toystore.sales.order.ticket.TicketFeature;
import toystore.sales.order.ticket.TicketService;
import toystore.sales.order.ticket.TicketState;
import toystore.settings.RecoveryFiles;

/**
 * Random days of a store: a real order leader sells a hall with a queue, while a seller pauses,
 * opens and paces it, and an operator restores. The seed fixes the steps, but not ids and draws.
 */
final class RandomHistory implements AutoCloseable {
  /** No hall has this many places. */
  static final int NEVER_FITS = 5_000;

  static final int CUSTOMERS = 12;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** What can happen, and how often. */
  enum Step {
    ENTER(14),
    /** Release 1.1.0 logs no draw for an entry if the catalog has older files. */
    ENTER_AS_RELEASED(10),
    BUY(2),
    CONFIRM(3),
    RELEASE(10),
    EXTEND(1),
    CANCEL(1),
    REFUND(2),
    EXCHANGE(3),
    CALL_OFF(3),
    PAY_OUT(2),
    SCAN(5),
    REPLACE(1),
    UPGRADE(3),
    PURCHASE(2),
    PAUSE(8),
    OPEN(4),
    PACE(2),
    RESTOCK(3),
    TIME_PASSES(3),
    RESOLVE(1),
    TOKEN(1),
    ARCHIVE(1),
    NEW_LEADER(1),
    BACK_UP_CATALOG(1),
    RESTORE_CATALOG(3),
    REPAIR_UNKNOWN_POOL(1),
    RESTORE(1),
    RECOVER(1);

    private final int weight;

    Step(int weight) {
      this.weight = weight;
    }
  }

  final Random random;
  final PlayedCatalog catalog = new PlayedCatalog();
  final List<Step> taken = new ArrayList<>();
  InstantLog log;
  PlayedLeader leader;

  /** The backup of the last restore. */
  @Nullable Path backup;

  private final Path directory;
  private final List<Step> lots = new ArrayList<>();
  private final List<CheckoutRow> checkouts = new ArrayList<>();
  private final List<LoggedOrder> orders = new ArrayList<>();
  private Runnable restoreCatalog;

  RandomHistory(long seed, Path directory, List<Step> steps) throws IOException {
    this.random = new Random(seed);
    this.directory = directory;
    // Each history has its own mix, so that some repeat a few steps very often.
    lots.add(Step.ENTER);
    steps.forEach(step -> lots.addAll(Collections.nCopies(step.weight * random.nextInt(4), step)));
    log = new InstantLog(newDirectory());
    leader = new PlayedLeader(log, catalog);
    catalog.hall.onHand = random.nextInt(3);
    catalog.hall.pace = random.nextInt(2);
    catalog.hall.opensAtMs = random.nextBoolean() ? 5L : null;
    restoreCatalog = catalog.backUp();
    log.commit(new OrderLogCommand.RaiseLevel(nowMs(), 1, FeatureLevel.POOLS));
  }

  Path newDirectory() throws IOException {
    return Files.createTempDirectory(directory, "files");
  }

  OrderLog state() {
    return log.state();
  }

  CheckoutBook book() {
    return state().feature(CheckoutFeature.class).book();
  }

  /** Takes a random step, and lets the leader react. */
  Step next() throws Exception {
    return next(lots.get(random.nextInt(lots.size())));
  }

  Step next(Step step) throws Exception {
    taken.add(step);
    take(step);
    leader.settle();
    orders.addAll(state().lookup().after(orders.size() - 1L, 1_000));
    return step;
  }

  private void take(Step step) throws Exception {
    switch (step) {
      case ENTER -> decide(basket(random.nextInt(6) == 0 ? NEVER_FITS : 1, true));
      case ENTER_AS_RELEASED -> enterWithoutDraw();
      case BUY -> decide(basket(1, false));
      case CONFIRM -> {
        UUID id = checkout();
        if (decide(new CheckoutRequest.Confirm(id, true)) instanceof CheckoutAnswer.Lapsed) {
          decide(new CheckoutRequest.Retake(id));
        }
      }
      case RELEASE -> decide(new CheckoutRequest.Release(checkout()));
      case EXTEND -> decide(new CheckoutRequest.Extend(Uuids.fresh(), checkout(), 900));
      case CANCEL -> {
        long order = random.nextInt(orders.size() + 1);
        decide(new CheckoutRequest.Cancel(Uuids.fresh(), order, 1, false, null, null, null, null));
      }
      case UPGRADE -> {
        log.commit(new OrderLogCommand.RaiseLevel(nowMs(), 1, FeatureLevel.TICKETS));
        new TicketService(state(), log.proposer(), () -> _ -> Door.FOR_ALL).chooseSecret();
      }
      case REFUND, EXCHANGE, CALL_OFF, PAY_OUT, SCAN, REPLACE -> changeTicket(step);
      case PURCHASE -> {
        var entry =
            new OrderLogCommand.Entry(Uuids.fresh(), Uuids.fresh(), "Tux", 3, 1, 1, nowMs());
        log.commit(new OrderLogCommand.Place(nowMs(), 1L, List.of(entry)));
      }
      case PAUSE -> catalog.hall.opensAtMs = 5L;
      case OPEN -> {
        if (catalog.hall.opensAtMs != null) {
          catalog.open();
        }
      }
      case PACE -> catalog.hall.pace = List.of(0, 1, 600).get(random.nextInt(3));
      case RESTOCK -> catalog.hall.onHand += 1 + random.nextInt(2);
      case TIME_PASSES -> pass(Duration.ofMinutes(1 + random.nextInt(25)));
      case RESOLVE -> {
        var _ = log.proposer().resolve(List.of(new Hold.InDoubt(Uuids.fresh(), Uuids.fresh())));
        log.commit(new OrderLogCommand.Prune(nowMs(), nowMs() - 600_000));
      }
      case TOKEN -> {
        var token = new StoredToken("t" + random.nextInt(3), "buy", "", "" + Uuids.fresh(), null);
        log.proposer()
            .changeTokens(
                List.of(new TokenChange(Uuids.fresh(), "t1", random.nextInt(2), List.of(token))));
      }
      case ARCHIVE -> {
        int end = orders.size() - 1;
        if (end > state().archived()) {
          var _ = log.proposer().archive(state().archived(), end, orders.get(end - 1).hash());
        }
      }
      case NEW_LEADER -> leader = new PlayedLeader(log, catalog);
      case BACK_UP_CATALOG -> restoreCatalog = catalog.backUp();
      case RESTORE_CATALOG -> restoreCatalog.run();
      case REPAIR_UNKNOWN_POOL -> {
        catalog.hall.closed = true;
        catalog.hall.openings = 0;
        catalog.hall.opensAtMs = null;
        leader.settle();
        catalog.hall.closed = false;
      }
      case RESTORE -> restore();
      case RECOVER -> {
        var files = new RecoveryFiles(newDirectory());
        new OrderRecovery().apply(state(), 1, RecoveryFiles.Task.STORE, files);
        leader = new PlayedLeader(log, catalog);
      }
    }
  }

  private void changeTicket(Step step) throws Exception {
    TicketFeature tickets = state().feature(TicketFeature.class);
    if (orders.isEmpty() || !tickets.hasSecret()) {
      return;
    }
    LoggedOrder order = orders.get(random.nextInt(orders.size()));
    int unit = 1 + random.nextInt(order.quantity());
    if (step == Step.CALL_OFF || step == Step.PAY_OUT || step == Step.EXCHANGE) {
      log.commit(new OrderLogCommand.RaiseLevel(nowMs(), 1, FeatureLevel.SEASONS));
    }
    if (step == Step.CALL_OFF) {
      callOff(order.number());
      return;
    }
    if (step == Step.PAY_OUT) {
      var payout = new PayoutMessage(Uuids.fresh(), order.number(), "cash", "t", null);
      log.commit(new OrderLogCommand.PayOut(nowMs(), 1L, payout));
      return;
    }
    if (step == Step.EXCHANGE) {
      var lines = List.of(new Basket.Line("Adult", 1 + random.nextInt(2)));
      decide(
          new CheckoutRequest.Exchange(
              Uuids.fresh(), order.number(), List.of(unit), lines, null, "cash", true, "t", null));
      return;
    }
    if (step == Step.REFUND) {
      List<Integer> units = random.nextBoolean() ? List.of(unit) : null;
      var details =
          new RefundDetails(units, random.nextBoolean(), 1L, true, "l" + random.nextInt(3));
      decide(
          new CheckoutRequest.Cancel(
              Uuids.fresh(), order.number(), 1, false, null, details, "t", null));
      return;
    }
    TicketState ticket =
        new OrderTickets(state().journal(), order.number(), order.quantity()).ticket(unit);
    String at = order.name().equals("Tux") ? "Tux" : "Hall";
    TicketRequest request =
        step == Step.REPLACE
            ? new TicketRequest.Replace(Uuids.fresh(), order.number(), unit, null)
            : new TicketRequest.Scan(
                Uuids.fresh(),
                tickets.codes().current(order, unit, ticket),
                at,
                random.nextInt(3) == 0,
                "t",
                null);
    var _ =
        new TicketService(state(), log.proposer(), () -> _ -> Door.FOR_ALL)
            .decide(List.of(request), Deadline.in(TIMEOUT));
  }

  /** Logs one step of the hall's call-off, which refunds an order as if it was paid in cash. */
  private void callOff(long number) {
    PoolCalledOff before = state().journal().callOffOf("Hall");
    var start = new PoolCalledOff.Start(1, true, state().archived(), 0);
    var choice =
        random.nextBoolean() ? CallOffChoices.Choice.CANCEL : CallOffChoices.Choice.each(1);
    var choices = new CallOffChoices(List.of(), choice);
    PoolCalledOff next =
        before == null || !before.runs()
            ? new PoolCalledOff("Hall", 0, CallOffState.RUNNING, start, choices, false)
            : before.with(
                random.nextBoolean() ? CallOffState.RUNNING : CallOffState.DONE, before.choices());
    List<PoolOrder> refunded =
        Stream.ofNullable(state().lookup().byNumber(number))
            .map(new FullOrders(state().journal())::bought)
            .map(bought -> new PoolOrder(bought, "cash", List.of()))
            .toList();
    log.commit(new OrderLogCommand.RefundPool(nowMs(), 1L, before, next, refunded, "t"));
  }

  /** Advances the time of the log, which is then ahead of the wall clock, and ends reservations. */
  void pass(Duration time) throws Exception {
    log.commit(new OrderLogCommand.Fence(nowMs() + time.toMillis()));
    List<Long> numbers = checkouts.stream().map(CheckoutRow::number).distinct().toList();
    var _ = log.proposer().sell(List.of(), numbers, TIMEOUT);
  }

  private long nowMs() {
    return state().nowMs();
  }

  CheckoutRequest.Create basket(int units, boolean waits) {
    List<Basket.Line> lines = List.of(new Basket.Line("Adult", units));
    String customer = "c" + random.nextInt(CUSTOMERS);
    return new CheckoutRequest.Create(
        Uuids.fresh(), lines, customer, null, 600, null, false, waits, null);
  }

  CheckoutAnswer decide(CheckoutRequest request) throws Exception {
    return noted(leader.decide(request).getFirst());
  }

  private CheckoutAnswer noted(CheckoutAnswer answer) {
    if (answer instanceof CheckoutAnswer.Done done) {
      checkouts.add(done.checkout());
    }
    return answer;
  }

  /** The id of a checkout that waits or is reserved, or sometimes of one that has ended. */
  private UUID checkout() {
    boolean open = random.nextInt(4) > 0;
    List<UUID> ids =
        checkouts.stream()
            .map(CheckoutRow::id)
            .filter(id -> !open || isOpen(requireNonNull(book().checkout(id)).state()))
            .toList();
    return ids.isEmpty() ? Uuids.fresh() : ids.get(random.nextInt(ids.size()));
  }

  private static boolean isOpen(Checkout.State state) {
    return state == Checkout.State.WAITING || state == Checkout.State.RESERVED;
  }

  private void enterWithoutDraw() throws Exception {
    List<Basket.Line> lines = List.of(new Basket.Line("Adult", 1));
    var create =
        new CheckoutRequest.Create(
            Uuids.fresh(), lines, "old " + taken.size(), null, 600, null, false, true, null);
    var entry = new QueueEntry("Hall", 600, null, false);
    var round =
        new QueueRound(
            state().journal().value(WaitingRoom.REVISION),
            List.of(),
            List.of(),
            List.of(new QueueRound.Enter(create, Uuids.fresh(), List.of(100L), entry)));
    log.proposer().serve(round, TIMEOUT).answers().forEach(this::noted);
  }

  /** Replaces the log by one from a new backup, whose time begins at the wall clock. */
  private void restore() throws Exception {
    Path files = newDirectory();
    long records = state().journal().count();
    TestBackup.write(
        files,
        orders,
        orders.size(),
        orders.isEmpty() ? RunningHash.START : orders.getLast().hash(),
        state().applied().index(),
        TestBackup.journal(files, state().journal().between(0, records).toList()));
    log.close();
    log = new InstantLog(newDirectory());
    log.restore(files);
    leader = new PlayedLeader(log, catalog);
    backup = files;
    log.proposer().beginJournal(TIMEOUT);
  }

  @Override
  public void close() {
    log.close();
  }

  /** A check of one history. */
  @FunctionalInterface
  interface Check {
    void run(RandomHistory history) throws Exception;
  }

  /** Checks as many histories as {@code -Dhistories} says. {@code -Dseed} sets the first seed. */
  static void check(int byDefault, Path directory, List<Step> steps, Check check)
      throws IOException {
    long first = Long.getLong("seed", new Random().nextLong());
    System.out.println("seed " + first);
    for (int i = 0; i < Integer.getInteger("histories", byDefault); i++) {
      Path files = Files.createTempDirectory(directory, "history");
      try (RandomHistory history = new RandomHistory(first + i, files, steps)) {
        try {
          check.run(history);
        } catch (Exception | AssertionError e) {
          throw new AssertionError(
              "history %d, with seed %d, fails after %s".formatted(i, first + i, history.taken), e);
        }
      }
      DurableFiles.deleteTree(files);
    }
  }
}
