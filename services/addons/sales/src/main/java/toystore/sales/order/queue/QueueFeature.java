package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import toystore.db.storage.Sql;
import toystore.internal.stored.journal.CheckoutEntry;
import toystore.internal.stored.journal.JournalEntry;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.step.QueueRound;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalTables;
import toystore.order.journal.JournalWriter;
import toystore.order.log.OrderFeature;
import toystore.order.log.OrderLogCommand;
import toystore.replica.RecordTable;
import toystore.sales.order.checkout.CheckoutBook;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.checkout.CheckoutIndex;

/**
 * Maintains the pools' queues in one order replica. The queues are kept in memory. H2 stores only
 * the numbers of the waiting checkouts, from which a restart rebuilds the queues.
 */
public final class QueueFeature implements OrderFeature {

  private static final int READ_AT_ONCE = 32;
  private static final int ABANDONED_AT_ONCE = 500;

  private record Row(long number) {}

  private static final RecordTable<Row> WAITING = new RecordTable<>("waiting_checkouts", Row.class);

  private final WaitingRoom room = new WaitingRoom();
  private final CheckoutBook book;
  private final JoinedDraws joined;

  /** Rebuilds the queues as they were after the last journal record in the H2 file. */
  public QueueFeature(Journal journal, CheckoutFeature checkouts) {
    this.book = checkouts.bookForLog();
    Journal.View view = journal.forLog();
    this.joined = new JoinedDraws(view);
    readWaiting(view);
  }

  /**
   * Replays only the records of the checkouts that still wait, and of the draws since the first of
   * them. A draw is the random ordering of a queue when its pool opens.
   */
  private void readWaiting(Journal.View view) {
    List<JournalRecord> waiting = view.read(c -> after(c, -1));
    Deque<Long> draws =
        new ArrayDeque<>(
            waiting.isEmpty()
                ? List.of()
                : view.list(WaitingRoom.DRAWS, waiting.getFirst().number(), Integer.MAX_VALUE));
    while (!waiting.isEmpty()) {
      long last = waiting.getLast().number();
      Set<Long> joiners = joined.between(waiting.getFirst().number(), last);
      for (JournalRecord record : waiting) {
        while (!draws.isEmpty() && draws.getFirst() < record.number()) {
          room.add(requireNonNull(view.record(draws.removeFirst())));
        }
        room.add(record, joiners.contains(record.number()));
      }
      waiting = view.read(c -> after(c, last));
    }
    draws.forEach(number -> room.add(requireNonNull(view.record(number))));
  }

  private static List<JournalRecord> after(Connection connection, long number) throws SQLException {
    Long[] numbers =
        WAITING
            .select(connection, "WHERE number > ? ORDER BY number LIMIT ?", number, READ_AT_ONCE)
            .stream()
            .map(Row::number)
            .toArray(Long[]::new);
    return JournalTables.numbered(connection, numbers).stream()
        .sorted(Comparator.comparingLong(JournalRecord::number))
        .toList();
  }

  public WaitingRoom room() {
    return room;
  }

  @Override
  public List<QueueRound.Outcome> apply(OrderLogCommand.ToJournal command, JournalWriter writer) {
    return command instanceof OrderLogCommand.Serve serve
        ? List.of(new QueueRules(book, room, writer).decide(serve.round()))
        : List.of();
  }

  @Override
  public void continueRestore(JournalWriter writer) {
    new QueueRules(book, room, writer).abandon(room.after(-1, ABANDONED_AT_ONCE));
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {
    room.index(record, values, lists);
  }

  @Override
  public void add(JournalRecord record) {
    if (room.joinsDraw(record)) {
      joined.note(record.number(), record.number(), true);
    }
    room.leavesDraw(record).forEach(checkout -> joined.note(record.number(), checkout, false));
    room.add(record);
  }

  /**
   * Computes the random order of each pending draw, after a page of the journal has been replayed.
   * This saves memory, because a queue cannot free the memory of checkouts that have left it until
   * the order of its draws is computed.
   */
  @Override
  public void afterReplayedPage() {
    room.sort();
  }

  @Override
  public void write(Connection transaction, List<JournalRecord> records) throws SQLException {
    Set<Row> entered = new LinkedHashSet<>();
    List<Long> ended = new ArrayList<>();
    for (JournalRecord record : records) {
      JournalEntry entry = record.entry();
      if (entry instanceof CheckoutEntry.Waiting) {
        entered.add(new Row(record.number()));
      } else if (entry instanceof CheckoutEntry.Turn || entry instanceof CheckoutEntry.Left) {
        long number = CheckoutIndex.firstNumber(record);
        if (!entered.remove(new Row(number))) {
          ended.add(number);
        }
      }
    }
    Sql.updateEach(transaction, "DELETE FROM waiting_checkouts WHERE number = ?", ended);
    WAITING.insert(transaction, List.copyOf(entered));
    joined.write(transaction, records.getLast().number());
  }
}
