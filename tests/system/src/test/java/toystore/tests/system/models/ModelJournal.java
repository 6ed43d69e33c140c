package toystore.tests.system.models;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.order.journal.JournalBook;
import toystore.order.journal.JournalRows;
import toystore.order.journal.JournalWriter;
import toystore.protocol.checkout.StockMove;
import toystore.protocol.journal.JournalEntry;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.FeatureLevel;
import toystore.protocol.message.Hold;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutIndex;
import toystore.sales.order.payment.Refunds;
import toystore.sales.order.queue.WaitingRoom;
import toystore.sales.order.ticket.RefundRules;
import toystore.sales.order.ticket.TicketIndex;

/**
 * The order log of a model, in memory: its journal, its tombstones, and the holds that it gave up.
 */
final class ModelJournal implements CheckoutBook, JournalBook, JournalWriter.Orders {
  private final List<JournalRows> journal = new ArrayList<>();
  private final Set<UUID> tombstones = new TreeSet<>();

  /** The catalog may be told at any later time to release each of these holds. */
  final Set<UUID> releases = new TreeSet<>();

  /** Begins a journal, which a catalog follows. */
  ModelJournal(ModelStock stock) {
    writer(0).begin();
    writer(0).raise(FeatureLevel.POOLS);
    catchUp(stock);
  }

  ModelJournal(ModelJournal from) {
    journal.addAll(from.journal);
    tombstones.addAll(from.tombstones);
    releases.addAll(from.releases);
  }

  JournalWriter writer(long timeMs) {
    return new JournalWriter(this, this, new JournalRecord.Stamp(0, timeMs, 0));
  }

  Stream<JournalRecord> records() {
    return journal.stream().map(JournalRows::record);
  }

  long made(Class<? extends JournalEntry> kind) {
    return records().filter(record -> kind.isInstance(record.entry())).count();
  }

  StockMove.Page moves(long from, long end) {
    return new StockMove.Page(
        from, records().limit(end).skip(from).map(JournalRecord::move).toList(), count());
  }

  void catchUp(ModelStock stock) {
    stock.follow(moves(stock.followed(), count()));
  }

  /** Decides the doubtful hold of one line or one pool. */
  void resolve(Hold.InDoubt hold) {
    if (!holdsOf(requireNonNull(hold.orderId())).test(hold.holdId())) {
      tombstones.add(hold.holdId());
      releases.add(hold.holdId());
    }
  }

  /** The stock after all moves have arrived and all open holds are decided. */
  ModelStock atRest(ModelStock stock) {
    ModelStock rested = new ModelStock(stock);
    catchUp(rested);
    ModelJournal log = new ModelJournal(this);
    rested.openHolds().forEach(log::resolve);
    log.releases.forEach(rested::release);
    return rested;
  }

  /** Whether no step has changed this copy of the other log. */
  boolean isSameAs(ModelJournal before) {
    return journal.size() == before.journal.size()
        && tombstones.size() == before.tombstones.size()
        && releases.size() == before.releases.size();
  }

  @Override
  public String toString() {
    return requireNonNull(last()).hash() + tombstones + releases;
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
        .filter(r -> CheckoutIndex.firstNumber(r) == number)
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
  public Refunds refunds() {
    return RefundRules.REFUNDS;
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
    journal.add(
        JournalRows.of(
            record, List.of(new CheckoutIndex(this), new WaitingRoom(), new TicketIndex(this))));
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
