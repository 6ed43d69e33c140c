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
 * The journal of one replica: its numbered records, and the named values and named lists that are
 * derived from them (see {@link JournalRows}).
 *
 * <p>Memory contains only the records that H2 has not committed yet. Each read searches memory
 * first and H2 second, so it cannot miss a record that moves from memory to H2 during the read.
 *
 * <p>One thread at a time adds records. The thread that writes to H2 removes them from memory after
 * the commit. Any thread may read.
 */
public final class Journal {
  private static final int FILTER_BITS = 1 << 20;

  /**
   * The limit on the number of names that the constructor loads from H2 into the Bloom filter
   * {@link #mayHaveValue}. If H2 has this many named values or more, the filter is not used.
   */
  private static final int MAX_FILTERED = 50_000;

  /**
   * A Bloom filter over the names that have a value. If a name's bit is clear, the name has no
   * value, and the lookup needs no H2 query. This helps because each reservation and each expiry
   * looks up a per-customer value that most customers do not have.
   */
  private final AtomicIntegerArray mayHaveValue =
      new AtomicIntegerArray(FILTER_BITS / Integer.SIZE);

  /** Whether {@link #mayHaveValue} covers the names of all values, and can therefore be used. */
  private final boolean filtered;

  private final Database database;
  private final JournalLists lists;
  private final Map<Long, JournalRecord> records = new ConcurrentHashMap<>();

  private final Map<UUID, JournalRows> values = new ConcurrentHashMap<>();

  /** For each named list, the numbers of its records that H2 has not committed yet, ascending. */
  private final Map<UUID, Queue<Long>> listed = new ConcurrentHashMap<>();

  /**
   * The records that place orders and that H2 has not committed yet. The map key is the total
   * number of orders after the record.
   */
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

  /**
   * Opens a journal that ends with the record {@code last}, or that is empty if {@code last} is
   * null. The derived tables must reflect exactly the records up to that record.
   */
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

  /** Registers the derived tables of a feature. Call this before the first call of {@link #add}. */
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

  /**
   * Returns the view that reads H2 on the connection reserved for the thread that applies the Raft
   * log.
   */
  public View forLog() {
    return forLog;
  }

  public View forClients() {
    return forClients;
  }

  /**
   * Adds the next record in memory, and returns the rows that the caller must later pass to {@link
   * #write}.
   */
  public JournalRows add(JournalRecord record) {
    // Update the feature level before the record becomes visible. The catalog learns the level from
    // the pages that View.moves returns, and it fetches each record only once. If the page with the
    // record that raises the level still reported the old level, the catalog would miss the new
    // level.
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

  /**
   * Returns whether any record with a log time of {@code timeMs} or earlier is not yet committed in
   * H2. The log time comes from the Raft log, and can differ from the wall clock.
   */
  public boolean hasUnwrittenFrom(long timeMs) {
    return records.values().stream().anyMatch(record -> record.stamp().timeMs() <= timeMs);
  }

  /**
   * Writes records and their derived rows to H2. Only the thread that writes to H2 may call this.
   */
  public void write(Connection transaction, List<JournalRows> rows) throws SQLException {
    JournalTables.insert(transaction, rows.stream().map(JournalRows::record).toList());
    writeDerived(transaction, rows);
  }

  /** Writes only the derived rows, for records that H2 already contains. */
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

  /**
   * Checks about {@code count} records in H2 for damage, beginning with record {@code from}.
   * Returns the number of the next record to check, or 0 after the last record. See {@link
   * JournalTables#check}.
   */
  public long check(long from, int count) {
    return database.read(connection -> JournalTables.check(connection, lists, from, count));
  }

  /**
   * Removes the rows of the last {@link #write} from memory. Call this after H2 has committed them.
   */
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

    /**
     * Runs a query on the connection that is reserved for applying the Raft log if this view is
     * {@link Journal#forLog()}, and otherwise on a pooled connection.
     */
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

    /**
     * Returns the record that placed an order, or null if no record did. A plain purchase, which
     * has no customer, pools or sale times, places its order without a record.
     */
    public @Nullable JournalRecord placing(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      return next != null && next.getValue().orders() <= order
          ? next.getValue()
          : read(c -> JournalTables.placing(c, order)).orElse(null);
    }

    /**
     * Returns the number of the first record that placed this order or a later order, or -1 if
     * there is no such record.
     */
    public long placingFrom(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      long written = read(c -> JournalTables.placingFrom(c, order));
      return written >= 0 || next == null ? written : next.getValue().number();
    }

    /**
     * Estimates the size of a record, as {@link JournalRecord#bytes} would return it, without
     * decoding the record. Returns 0 if the record does not exist. Callers use the size to judge
     * how expensive a request is. For a request about a checkout, they pass the record that created
     * the checkout.
     */
    public int bytesOf(long number) {
      JournalRecord found = records.get(number);
      if (found != null) {
        return found.bytes();
      }
      int bytes = largeRecords.of(number);
      if (bytes == 0) {
        // Double the stored length to approximate JournalRecord.bytes. That method counts a basket
        // line at about twice its encoded length, and a record consists mostly of basket lines.
        bytes = 2 * read(c -> JournalTables.length(c, number));
        largeRecords.measured(number, bytes);
      }
      return bytes;
    }

    /**
     * Estimates the total size of a page that consists of the records with these numbers, like
     * {@link #bytesOf}. Once the sum exceeds {@link Bulkhead#CHEAP_BYTES}, the request for the page
     * counts as expensive, so this method skips the remaining records. It then returns at least the
     * size of a full page, {@link ByteBudget#BYTES}.
     */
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

    /** Estimates the size of the record that {@link #placing} would read, like {@link #bytesOf}. */
    public int bytesOfPlacing(long order) {
      Map.Entry<Long, JournalRecord> next = placements.higherEntry(order);
      return next != null && next.getValue().orders() <= order
          ? next.getValue().bytes()
          : bytesOf(read(c -> JournalTables.placingFrom(c, order)));
    }

    /**
     * Returns a lazy stream of the records with numbers in {@code [from, end)}. All these records
     * must exist.
     */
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

    /**
     * Returns the first records in {@code [from, end)}, as many as fit into one {@link ByteBudget}.
     */
    public List<JournalRecord> page(long from, long end) {
      ByteBudget budget = new ByteBudget();
      return between(from, end).takeWhile(record -> budget.tryAdd(record.bytes())).toList();
    }

    /**
     * Returns a page of consecutive records that begins with record {@code from}, encoded as H2
     * stores them. Records that H2 has not committed yet are left out.
     */
    public List<byte[]> stored(long from) {
      return read(c -> JournalTables.stored(c, from));
    }

    /**
     * Returns the stock changes of the first records in {@code [from, end)}, as many as fit into
     * one page.
     */
    public StockMove.Page moves(long from, long end) {
      return new StockMove.Page(
          from,
          page(from, end).stream().map(JournalRecord::move).toList(),
          end,
          level > FeatureLevel.CHECKOUTS ? level : null);
    }

    /**
     * Returns how many of the first {@code end} records satisfy a predicate. This is a binary
     * search, so once the predicate is false for a record, it must be false for all later records.
     */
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
