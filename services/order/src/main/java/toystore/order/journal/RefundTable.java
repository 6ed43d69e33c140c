package toystore.order.journal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.OrderCancelled;
import toystore.replica.RecordTable;

/**
 * Writes one plain SQL row for each refund, so that people can query the refunds in the H2 file as
 * docs/reference/tables.md describes. The store itself does not need these rows.
 */
public final class RefundTable implements DerivedTables {
  private record Row(
      long journalNumber,
      long orderNumber,
      String name,
      int quantity,
      long amountCents,
      long refundedAtMs) {}

  private static final RecordTable<Row> ROWS = new RecordTable<>("refund_rows", Row.class);

  private static List<Row> rows(List<JournalRecord> records) {
    return records.stream()
        .<Row>mapMulti((record, rows) -> {
          if (record.entry() instanceof OrderCancelled made) {
            rows.accept(
                new Row(
                    record.number(),
                    made.cancellation().orderNumber(),
                    made.from().order().name(),
                    made.cancellation().quantity(),
                    made.cents(),
                    record.stamp().wallMs()));
          }
        })
        .toList();
  }

  @Override
  public void index(JournalRecord record, Map<UUID, Long> values, List<UUID> lists) {}

  @Override
  public void add(JournalRecord record) {}

  @Override
  public void write(Connection transaction, List<JournalRecord> records) throws SQLException {
    ROWS.insert(transaction, rows(records));
  }
}
