package toystore.tests.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.state.ModelStock;
import toystore.catalog.state.ProductRow;
import toystore.order.checkout.SaleBook;
import toystore.order.checkout.SaleIndex;
import toystore.order.checkout.SaleRules;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalRows;
import toystore.order.journal.JournalWriter;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Uuids;
import toystore.protocol.journal.CheckoutEntry;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.journal.OrderCancelled;
import toystore.protocol.message.OrdersSince;
import toystore.protocol.sale.BasketHold;
import toystore.protocol.sale.BoughtOrder;
import toystore.protocol.sale.CheckoutRow;
import toystore.protocol.sale.SaleAnswer;
import toystore.protocol.sale.SaleIds;
import toystore.protocol.sale.SaleRequest;
import toystore.protocol.sale.SaleStep;
import toystore.protocol.sale.StockMove;
import toystore.tests.models.BreadthFirstSearch;
import toystore.tests.models.ModelState;

/**
 * One state of the protocol of checkouts. {@link SaleRules} and the catalog's rules make every
 * decision. One customer wants one unit with each basket.
 *
 * <p>Requests to the catalog, releases, pages of moves and the requests of clients arrive at any
 * later time, any number of times, or never. An entry is applied once or never. A leader that
 * crashes or is deposed is an attempt that never continues, or continues late.
 *
 * <p>The front end awaits the attempt {@code a}, and has given up the attempts {@code A} with the
 * same key. The model takes from the stamps only what {@code LateMessageSearchTest} shows: none of
 * these appends an entry after the awaited one.
 */
final class CheckoutModel
    implements ModelState<CheckoutModel>, SaleBook, JournalBook, JournalWriter.Orders {
  /**
   * The purpose of each attempt that needs a hold: a basket with the key A or B, or a Late payment.
   */
  record Setup(String attempts, int stock, int limit, Fault fault) {
    Setup(String attempts, int stock, int limit) {
      this(attempts, stock, limit, Fault.NONE);
    }
  }

  /** A fault in the leader's steps, which the model takes itself. */
  enum Fault {
    NONE,
    LATE_CALL_HAS_NO_STAMP,
    REFUSAL_IGNORES_EARLIER_ENTRY
  }

  /** The catalog refuses in the first of these setups, and the log in the second. */
  static List<Setup> refusals(Fault fault) {
    return List.of(new Setup("BAa", 1, 0, fault), new Setup("BAa", 2, 1, fault));
  }

  static final List<Setup> SETUPS =
      List.of(
          new Setup("AA", 2, 0),
          new Setup("AL", 1, 0),
          new Setup("AB", 2, 1),
          new Setup("ALL", 2, 0),
          new Setup("ALB", 1, 0),
          new Setup("ALB", 2, 1));

  /** Returns the first violation in any setup. Another class loader can run it. */
  public static final class Search implements Supplier<String> {
    @Override
    public String get() {
      return SETUPS.stream()
          .map(setup -> BreadthFirstSearch.explore(new CheckoutModel(setup)).violation())
          .filter(Objects::nonNull)
          .findFirst()
          .orElse("none");
    }
  }

  private enum Phase {
    NEW,
    ASKED,
    GRANTED,
    DENIED,
    LOGGED
  }

  private static final UUID RANDOM = new UUID(1, 2);
  private static final UUID FIRST = SaleIds.checkout(RANDOM, 1);
  private static final List<Basket.Line> LINES = List.of(new Basket.Line("Tux", 1));

  private static final UUID AWAITED_KEY = new UUID(8, 'A');
  private static final BoughtOrder BOUGHT =
      new BoughtOrder(
          new OrdersSince.Sale(0, Uuids.fromIdempotencyKey("from the journal"), "Tux", 1, 100, 1),
          "ann");

  private final Setup setup;
  private final ModelStock stock;
  private final List<JournalRows> journal = new ArrayList<>();
  private final List<Phase> phases;
  private final Set<UUID> tombstones = new TreeSet<>();
  private final Set<UUID> releases = new TreeSet<>();

  /** The final outcomes of the first checkout that clients were told. */
  private final Set<Checkout.State> told = new TreeSet<>();

  /** Whether the client was told that the awaited attempt had no effect. */
  private boolean refused;

  private long timeMs;
  private String step = "start";

  CheckoutModel(Setup setup) {
    this.setup = setup;
    stock = new ModelStock(setup.stock(), setup.limit());
    phases = new ArrayList<>(Collections.nCopies(setup.attempts().length(), Phase.NEW));
    writer().begin();
    stock.follow(moves(0, 1));
  }

  private CheckoutModel(CheckoutModel from) {
    setup = from.setup;
    stock = new ModelStock(from.stock);
    phases = new ArrayList<>(from.phases);
    journal.addAll(from.journal);
    tombstones.addAll(from.tombstones);
    releases.addAll(from.releases);
    told.addAll(from.told);
    refused = from.refused;
    timeMs = from.timeMs;
  }

  @Override
  public void successors(Consumer<CheckoutModel> each) {
    BiConsumer<String, Consumer<CheckoutModel>> may =
        (name, change) -> {
          CheckoutModel next = new CheckoutModel(this);
          next.step = name;
          change.accept(next);
          if (!next.isSameAs(this)) {
            each.accept(next);
          }
        };
    IntStream.range(0, phases.size()).forEach(attempt -> attemptSteps(attempt, may));
    for (long from = stock.followed() - 1; from < Math.min(count(), stock.followed() + 2); from++) {
      StockMove.Page page = moves(from, from + 1);
      may.accept("the catalog gets move " + from, next -> next.stock.follow(page));
    }
    CheckoutRow first = checkout(FIRST);
    if (first == null) {
      return;
    }
    if (setup.attempts().contains("a")) {
      // One way for the units to return is enough here. The other setups have all ways.
      SaleStep release = new SaleStep(new SaleRequest.Release(FIRST), null, null);
      may.accept("Release", next -> next.decide(release));
      return;
    }
    may.accept("the deadline passes", next -> next.timeMs = 1_000);
    may.accept("expiry", next -> next.rules().expire(List.of(1L)));
    for (SaleRequest request :
        List.of(
            new SaleRequest.Confirm(FIRST, false),
            new SaleRequest.Confirm(FIRST, true),
            new SaleRequest.Release(FIRST))) {
      may.accept(
          request.getClass().getSimpleName(),
          next -> next.decide(new SaleStep(request, null, null)));
    }
    for (int key = 0; key < 2 && nextNumber() > 0; key++) {
      SaleStep cancel =
          new SaleStep(new SaleRequest.Cancel(new UUID(9, key), 0, 1, true, null), null, BOUGHT);
      may.accept("cancel with key " + key, next -> next.decide(cancel));
    }
  }

  /** Most steps repeat a message and change nothing. This test is much cheaper than a key. */
  private boolean isSameAs(CheckoutModel before) {
    return journal.size() == before.journal.size()
        && stock.isSameAs(before.stock)
        && phases.equals(before.phases)
        && tombstones.size() == before.tombstones.size()
        && releases.size() == before.releases.size()
        && told.size() == before.told.size()
        && timeMs == before.timeMs;
  }

  private void attemptSteps(int attempt, BiConsumer<String, Consumer<CheckoutModel>> may) {
    BasketHold hold = hold(attempt);
    boolean late = hold.keyId().equals(FIRST);
    boolean awaited = setup.attempts().charAt(attempt) == 'a';
    if (phases.get(attempt) == Phase.NEW && late) {
      CheckoutRow first = checkout(FIRST);
      if (first != null && mayRetake(first)) {
        may.accept(
            "a late payment asks for hold " + attempt,
            next -> next.phases.set(attempt, Phase.ASKED));
      }
      return;
    }
    may.accept(
        "the catalog is asked for hold " + attempt,
        next -> {
          BasketHold.Answer answer = next.stock.hold(hold);
          if (phases.get(attempt) == Phase.LOGGED) {
            return;
          }
          if (answer instanceof BasketHold.Granted) {
            next.phases.set(attempt, Phase.GRANTED);
          } else if (awaited && answer instanceof BasketHold.Denied(SaleAnswer.OutOfStock _)) {
            next.phases.set(attempt, Phase.DENIED);
          }
        });
    SaleRequest request =
        late
            ? new SaleRequest.Retake(FIRST)
            : new SaleRequest.Create(hold.keyId(), LINES, "ann", null, 1, null, false);
    if (phases.get(attempt) == Phase.DENIED) {
      may.accept(
          "the log applies the entry without steps of attempt " + attempt,
          next -> {
            next.phases.set(attempt, Phase.LOGGED);
            next.refused =
                setup.fault() == Fault.REFUSAL_IGNORES_EARLIER_ENTRY
                    || repeat(request, timeMs) == null;
          });
    }
    if (phases.get(attempt) == Phase.GRANTED && !hasOutdatedStamp(attempt)) {
      var held =
          new SaleStep.Held(
              hold.holdId(), 0, RANDOM, List.of(new BasketHold.Terms(100, 1, setup.limit())));
      may.accept(
          "the log decides attempt " + attempt,
          next -> {
            next.phases.set(attempt, Phase.LOGGED);
            SaleAnswer answer = next.decide(new SaleStep(request, held, null));
            next.refused |= awaited && answer instanceof SaleAnswer.OverLimit;
            if (SaleRules.releases(held, answer)) {
              next.releases.add(hold.holdId());
            }
          });
    }
    if (stock.isOpen(hold.holdId())) {
      may.accept("the log resolves hold " + attempt, next -> next.resolve(hold));
    }
    if (releases.contains(hold.holdId())) {
      may.accept("the catalog releases hold " + attempt, next -> next.stock.release(hold.holdId()));
    }
  }

  private boolean hasOutdatedStamp(int attempt) {
    int awaited = setup.attempts().indexOf('a');
    return awaited >= 0
        && phases.get(awaited) == Phase.LOGGED
        && setup.attempts().charAt(attempt) == 'A'
        && setup.fault() != Fault.LATE_CALL_HAS_NO_STAMP;
  }

  /** Whether the client was refused, and yet the catalog holds a unit for a late message. */
  boolean holdsAfterRefusal() {
    return refused && stock.isOpen(hold(setup.attempts().indexOf('A')).holdId());
  }

  private BasketHold hold(int attempt) {
    char purpose = Character.toUpperCase(setup.attempts().charAt(attempt));
    return new BasketHold(
        new UUID(attempt, 0), purpose == 'L' ? FIRST : new UUID(8, purpose), LINES, true, null);
  }

  private void resolve(BasketHold hold) {
    if (!holdsOf(hold.keyId()).test(hold.holdId())) {
      tombstones.add(hold.holdId());
      releases.add(hold.holdId());
    }
  }

  private JournalWriter writer() {
    return new JournalWriter(this, this, new JournalRecord.Stamp(0, timeMs, 0));
  }

  private SaleRules rules() {
    return new SaleRules(this, writer());
  }

  private SaleAnswer decide(SaleStep entry) {
    SaleAnswer answer = rules().decide(entry);
    if (answer instanceof SaleAnswer.Ended ended) {
      told.add(ended.state());
    } else if (answer instanceof SaleAnswer.Done done
        && entry.request() instanceof SaleRequest.ToCheckout) {
      told.add(done.checkout().state());
    }
    return answer;
  }

  private Stream<JournalRecord> records() {
    return journal.stream().map(JournalRows::record);
  }

  private StockMove.Page moves(long from, long end) {
    return new StockMove.Page(
        from, records().limit(end).skip(from).map(JournalRecord::move).toList(), count());
  }

  long made(Class<? extends JournalEntry> kind) {
    return records().filter(record -> kind.isInstance(record.entry())).count();
  }

  @Override
  public @Nullable String violation() {
    long reserved =
        records()
            .filter(r -> r.entry() instanceof CheckoutEntry.Reserved)
            .filter(
                r -> requireNonNull(latest(r.number())).entry() instanceof CheckoutEntry.Reserved)
            .count();
    long sold = nextNumber() - made(OrderCancelled.class);
    if (told.size() > 1 || nextNumber() > 1) {
      return "a checkout has two outcomes";
    }
    if (made(CheckoutEntry.Reserved.class)
        > setup.attempts().replace("L", "").replace("a", "").chars().distinct().count()) {
      return "one key has two checkouts";
    }
    if (refused && byKey(AWAITED_KEY) != null) {
      return "a refused request has a checkout";
    }
    if (timeMs == 0 && made(CheckoutEntry.Expired.class) > 0) {
      return "a reservation has expired early";
    }
    if (setup.limit() > 0 && reserved + sold > setup.limit()) {
      return "the customer has passed the limit";
    }
    if (sold < 0 || reserved + sold + stock.row().onHand() > setup.stock()) {
      return "a unit exists twice";
    }
    CheckoutModel rested = new CheckoutModel(this);
    rested.stock.follow(moves(stock.followed(), count()));
    IntStream.range(0, phases.size()).forEach(attempt -> rested.resolve(hold(attempt)));
    rested.releases.forEach(rested.stock::release);
    ProductRow row = rested.stock.row();
    return row.reservedUnits() == reserved
            && row.sold() == sold
            && row.onHand() == setup.stock() - reserved - sold
            && row.held() == 0
        ? null
        : "the stock at rest is wrong: " + row;
  }

  @Override
  public long key() {
    String state =
        requireNonNull(last()).hash()
            + stock
            + phases
            + tombstones
            + releases
            + told
            + refused
            + timeMs;
    return UUID.nameUUIDFromBytes(state.getBytes(UTF_8)).getLeastSignificantBits();
  }

  @Override
  public String describeStep(int index) {
    List<String> steps = new ArrayList<>();
    successors(next -> steps.add(next.step));
    return steps.get(index);
  }

  @Override
  public @Nullable JournalRecord last() {
    return record(journal.size() - 1L);
  }

  @Override
  public @Nullable JournalRecord record(long number) {
    return number < 0 || number >= journal.size() ? null : journal.get((int) number).record();
  }

  @Override
  public @Nullable JournalRecord lastChange(long number) {
    return records()
        .filter(r -> SaleIndex.firstNumber(r) == number)
        .reduce((_, later) -> later)
        .orElse(record(number));
  }

  @Override
  public long value(UUID name) {
    return journal.reversed().stream()
        .map(rows -> rows.values().get(name))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(0L);
  }

  @Override
  public long nextNumber() {
    return journal.isEmpty() ? 0 : journal.getLast().record().ordersAfter();
  }

  @Override
  public boolean hasOrder(UUID orderId) {
    return false;
  }

  @Override
  public JournalBook journal() {
    return this;
  }

  @Override
  public boolean isOutdated(UUID orderId) {
    return false;
  }

  @Override
  public boolean isVoid(UUID holdId, long askedAtMs) {
    return tombstones.contains(holdId);
  }

  @Override
  public void append(JournalRecord record) {
    journal.add(JournalRows.of(record, List.of(new SaleIndex(this))));
  }

  @Override
  public List<Long> list(UUID name, long after, int limit) {
    return journal.stream()
        .filter(rows -> rows.lists().contains(name))
        .map(rows -> rows.record().number())
        .filter(number -> number > after)
        .limit(limit)
        .toList();
  }
}
