package toystore.order.journal;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.DatabaseWork;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.node.overload.Bulkhead;
import toystore.node.overload.KnownSizes;

/**
 * The journal of one replica. Memory contains only the records that H2 has not committed yet. Each
 * read looks there first and in H2 second, so it cannot miss a record that moves in between.
 *
 * <p>One thread at a time adds records, the writer thread removes them, and any thread may read.
 */
public final class Journal {
  private static final int FILTER_BITS = 1 << 20;

  /** With more values than this, a start does not read their names, and the filter passes all. */
  private static final int MAX_FILTERED = 50_000;

  /**
   * Has a bit for each name that may have a value. Each reservation and each expiry asks for one
   * that most customers lack.
   */
  private final AtomicIntegerArray mayHaveValue =
      new AtomicIntegerArray(FILTER_BITS / Integer.SIZE);

  /** Whether the filter has the names of all values. */
  private final boolean filtered;

  private final Database database;
  private final JournalLists lists;
  private final Map<Long, JournalRecord> records = new ConcurrentHashMap<>();

  private final Map<UUID, JournalRows> values = new ConcurrentHashMap<>();

  /** The numbers in each list, ascending. */
  private final Map<UUID, Queue<Long>> listed = new ConcurrentHashMap<>();

  /** The records that place orders, by the number of orders after them. */
  private final ConcurrentSkipListMap<Long, JournalRecord> placements =
      new ConcurrentSkipListMap<>();

  private final KnownSizes<Long> largeRecords = new KnownSizes<>();
  private final List<DerivedTables> features = new ArrayList<>();
  private final View forLog = new View(true);
  private final View forClients = new View(false);
  private volatile @Nullable JournalRecord last;
  private volatile int level;
  private volatile boolean stopsSales;
  private List<JournalRows> inTransaction = List.of();

  public Journal(Database database) {
    this(database, database.readForLog(JournalTables::last).orElse(null));
  }

  /** A journal whose derived tables reflect the records up to this one. */
  Journal(Database database, @Nullable JournalRecord last) {
    this.database = database;
    this.lists = new JournalLists(database);
    this.last = last;

    List<UUID> names = database.readForLog(c -> JournalTables.namesOfValues(c, MAX_FILTERED));
    this.filtered = names.size() < MAX_FILTERED;
    names.forEach(this::noteValue);
    this.level = forLog.storedLevel();
    this.stopsSales = forLog.storedStop();
  }

  /** Adds the tables of a feature, before the first call of {@link #add}. */
  public void register(DerivedTables feature) {
    features.add(feature);
  }

  private static int bit(UUID name) {
    return Math.floorMod(name.hashCode(), FILTER_BITS);
  }

  private void noteValue(UUID name) {
    int bit = bit(name);
    mayHaveValue.accumulateAndGet(bit / Integer.SIZE, 1 << (bit % Integer.SIZE), (a, b) -> a | b);
  }

  private boolean lacksValue(UUID name) {
    int bit = bit(name);
    return filtered && (mayHaveValue.get(bit / Integer.SIZE) & (1 << (bit % Integer.SIZE))) == 0;
  }

  /** Reads on the connection that is reserved for the thread that applies the log. */
  public View forLog() {
    return forLog;
  }

  public View forClients() {
    return forClients;
  }

  /** Adds the next record in memory, and returns what must be written. */
  public JournalRows add(JournalRecord record) {
    // The catalog is told of each record once, so the level must rise before its record is visible.
    level =
        record.entry() instanceof JournalEntry.LevelRaised(int raised)
            ? FeatureLevel.requireKnown(raised)
            : Math.max(level, FeatureLevel.CHECKOUTS);
    JournalRows rows = JournalRows.of(record, features);
    records.put(record.number(), record);
    features.forEach(feature -> feature.add(record));
    if (record.ordersAfter() > record.orders()) {
      placements.put(record.ordersAfter(), record);
    }

    last = record;
    for (UUID name : rows.values().keySet()) {
      noteValue(name);
      values.put(name, rows);
    }
    for (UUID name : rows.lists()) {
      listed.compute(
          name,
          (_, before) -> {
            Queue<Long> numbers = before == null ? new ConcurrentLinkedQueue<>() : before;
            numbers.add(record.number());
            return numbers;
          });
    }
    if (rows.lists().contains(JournalRows.RESTORED)) {
      stopsSales = forLog.storedStop();
    }

    return rows;
  }

  /** Whether H2 lacks a record from this time of the log or from an earlier one. */
  public boolean hasUnwrittenFrom(long timeMs) {
    return records.values().stream().anyMatch(record -> record.stamp().timeMs() <= timeMs);
  }

  /** Writes rows on the writer thread. */
  public void write(Connection transaction, List<JournalRows> rows) throws SQLException {
    JournalTables.insert(transaction, rows.stream().map(JournalRows::record).toList());
    writeDerived(transaction, rows);
  }

  /** Like {@link #write}, for records that H2 has already. */
  void writeDerived(Connection transaction, List<JournalRows> rows) throws SQLException {
    inTransaction = rows;
    if (!rows.isEmpty()) {
      JournalTables.write(transaction, rows);
      List<JournalRecord> written = rows.stream().map(JournalRows::record).toList();
      for (DerivedTables feature : features) {
        feature.write(transaction, written);
      }

      lists.write(transaction, rows);
    }
  }

  /** Checks written records; see {@link JournalTables#check}. */
  public long check(long from, int count) {
    return database.read(connection -> JournalTables.check(connection, lists, from, count));
  }

  /** Frees the memory of the last {@link #write}, after its commit. */
  public void committed() {
    lists.committed();
    for (JournalRows rows : inTransaction) {
      JournalRecord record = rows.record();
      rows.values().keySet().forEach(name -> values.remove(name, rows));
      for (UUID name : rows.lists()) {
        listed.computeIfPresent(
            name,
            (_, numbers) -> numbers.remove(record.number()) && numbers.isEmpty() ? null : numbers);
      }
      features.forEach(feature -> feature.committed(record));
      placements.remove(record.ordersAfter(), record);
      records.remove(record.number());
    }
    inTransaction = List.of();
  }

  /** Reads the journal, in memory and in H2. */
  public final class View implements JournalBook {
    private final boolean reserved;

    private View(boolean reserved) {
      this.reserved = reserved;
    }

    /** Runs a query on the connection of this view. */
    public <T> T read(DatabaseWork<T> query) {
      return reserved ? database.readForLog(query) : database.read(query);
    }

    @Override
    public @Nullable JournalRecord last() {
      return last;
    }

    private int storedLevel() {
      return FeatureLevel.requireKnown(JournalBook.super.level());
    }

    @Override
    public int level() {
      return level;
    }

    private boolean storedStop() {
      return JournalBook.super.stopsSales();
    }

    @Override
    public boolean stopsSales() {
      return stopsSales;
    }

    @Override
    public @Nullable JournalRecord record(long number) {
      JournalRecord found = records.get(number);
      return found != null ? found : read(c -> JournalTables.record(c, number)).orElse(null);
    }

    @Override
    public long value(UUID name) {
      if (lacksValue(name)) {
        return 0;
      }
      JournalRows rows = values.get(name);
      return rows != null
          ? requireNonNull(rows.values().get(name))
          : read(c -> JournalTables.value(c, name));
    }

    /** The record that has placed an order, or null if a purchase without a customer has. */
    public @Nullable JournalRecord placing(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      return next != null && next.getValue().orders() <= order
          ? next.getValue()
          : read(c -> JournalTables.placing(c, order)).orElse(null);
    }

    /** The number of the first record that has placed this order or a later one, or -1. */
    public long placingFrom(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      long written = read(c -> JournalTables.placingFrom(c, order));
      return written >= 0 || next == null ? written : next.getValue().number();
    }

    /**
     * About {@link JournalRecord#bytes}, found without decoding the record, or 0 if there is none.
     * The first record of a checkout tells what any request to that checkout costs.
     */
    public int bytesOf(long number) {
      JournalRecord found = records.get(number);
      if (found != null) {
        return found.bytes();
      }
      int bytes = largeRecords.of(number);
      if (bytes == 0) {
        // Most of a record are its lines, for which a ByteBudget counts about twice their length.
        bytes = 2 * read(c -> JournalTables.length(c, number));
        largeRecords.measured(number, bytes);
      }
      return bytes;
    }

    /** Like {@link #bytesOf}, for a page. A page that is not cheap counts as a full one. */
    public int bytesOfPage(Stream<Long> numbers) {
      int bytes = 0;
      for (Iterator<Long> next = numbers.iterator(); next.hasNext(); ) {
        bytes += bytesOf(next.next());
        if (bytes > Bulkhead.CHEAP_BYTES) {
          return Math.max(bytes, ByteBudget.BYTES);
        }
      }
      return bytes;
    }

    /** Like {@link #bytesOf}, for the record that {@link #placing} reads. */
    public int bytesOfPlacing(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      return next != null && next.getValue().orders() <= order
          ? next.getValue().bytes()
          : bytesOf(read(c -> JournalTables.placingFrom(c, order)));
    }

    /** The records from a number up to an end that the journal has reached, read when needed. */
    public Stream<JournalRecord> between(long from, long end) {
      Deque<JournalRecord> ahead = new ArrayDeque<>();
      return LongStream.range(from, end)
          .mapToObj(number -> {
            if (ahead.isEmpty()) {
              JournalRecord found = records.get(number);
              ahead.addAll(
                  found != null ? List.of(found) : read(c -> JournalTables.from(c, number)));
            }
            JournalRecord next = ahead.poll();
            if (next == null || next.number() != number) {
              throw new DamagedFileException("record " + number + " of the journal is missing");
            }
            return next;
          });
    }

    /** As many of the records from a number up to an end as one {@link ByteBudget} admits. */
    public List<JournalRecord> page(long from, long end) {
      ByteBudget budget = new ByteBudget();
      return between(from, end).takeWhile(record -> budget.admits(record.bytes())).toList();
    }

    /** A page of consecutive records from a number on, as H2 has them. It may lack the newest. */
    public List<byte[]> stored(long from) {
      return read(c -> JournalTables.stored(c, from));
    }

    /** A page of what the records from a number up to an end do to the stock. */
    public StockMove.Page moves(long from, long end) {
      return new StockMove.Page(
          from,
          page(from, end).stream().map(JournalRecord::move).toList(),
          end,
          level > FeatureLevel.CHECKOUTS ? level : null);
    }

    /** The number of records up to an end that have a property which no later record regains. */
    public long countWhile(long end, Predicate<JournalRecord> property) {
      long low = 0;
      long high = end;
      while (low < high) {
        long middle = (low + high) >>> 1;
        if (property.test(requireNonNull(record(middle)))) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low;
    }

    @Override
    public List<Long> list(UUID name, long after, int limit) {
      Queue<Long> unwritten = listed.get(name);
      List<Long> recent =
          unwritten == null
              ? List.of()
              : unwritten.stream().filter(number -> number > after).limit(limit).toList();
      if (!lists.mayContain(name)) {
        return recent;
      }
      NavigableSet<Long> numbers = new TreeSet<>(recent);
      numbers.addAll(read(c -> lists.list(c, name, after, limit)));
      return numbers.stream().limit(limit).toList();
    }
  }
}
