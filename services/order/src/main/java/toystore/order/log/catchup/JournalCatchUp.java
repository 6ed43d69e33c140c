package toystore.order.log.catchup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;
import toystore.order.journal.Journal;
import toystore.order.journal.JournalBook;

/**
 * Selects and checks the journal records in the pages that a replica fetches when it has missed
 * orders.
 *
 * <p>The replica gets the journal records before it gets the orders, and it always gets all records
 * of one Raft log entry in the same page. If the catch-up is interrupted, the replica may later
 * apply an entry whose records it already has. It then does not run the entry's command again, but
 * only places the orders that the records contain.
 */
public final class JournalCatchUp {
  private JournalCatchUp() {}

  /**
   * Returns one page of the records in {@code [from, end)}. The page is extended as needed to end
   * with the last record of a Raft log entry. {@code end} must not split the records of an entry.
   */
  public static List<JournalRecord> page(Journal.View journal, long from, long end) {
    List<JournalRecord> page = new ArrayList<>(journal.page(from, end));
    if (!page.isEmpty()) {
      long entry = page.getLast().stamp().logIndex();
      // Extend the page to the end of the entry, except for the records that a restore wrote. Those
      // all have the same log index, and their number is unbounded, because a restore ends every
      // open checkout. Splitting them over pages is safe: the restored store's Raft log has no
      // entry with that index, so a replica never applies an entry for which it has only some of
      // the records.
      journal
          .between(from + page.size(), end)
          .takeWhile(record -> record.stamp().logIndex() == entry && !record.entry().fromRestore())
          .forEach(page::add);
    }
    return page;
  }

  /**
   * Returns the records of a page that the journal lacks.
   *
   * @throws IOException if these records do not continue the journal's numbers and running hash
   */
  public static List<JournalRecord> missing(JournalBook journal, OrderPage page)
      throws IOException {
    JournalRecord last = journal.last();
    JournalChain chain =
        last == null ? new JournalChain() : new JournalChain(journal.count(), last.hash());
    List<JournalRecord> missing =
        Stream.ofNullable(page.journal())
            .flatMap(List::stream)
            .filter(record -> record.number() >= journal.count())
            .toList();
    for (JournalRecord record : missing) {
      chain.add(record);
    }
    return missing;
  }
}
