package toystore.backup;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import toystore.backup.CheckedRows.Cursor;
import toystore.backup.CheckedRows.Source;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.settings.Topology.Node;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * The replicas and backups from which a new backup reads its orders and journal records. Sources
 * are tried in the sequence in which they were added.
 */
final class RowSources {
  private final List<Source<LoggedOrder>> orders = new ArrayList<>();
  private final List<Source<JournalRecord>> records = new ArrayList<>();
  private final Consumer<String> warnings;

  RowSources(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /**
   * Adds order replicas as sources.
   *
   * @param orderEnd pages of orders are prefetched up to this order number, exclusive
   * @param recordEnd pages of journal records are prefetched up to this record number, exclusive
   * @param timeout the time limit for one page
   */
  RowSources replicas(
      NodeClient client, List<Node> replicas, long orderEnd, long recordEnd, Duration timeout) {
    for (Node node : replicas) {
      orders.add(
          new Source<>(node.name(), from -> client.orders(node, from, orderEnd, timeout)::next));
      records.add(
          new Source<>(node.name(), from -> client.records(node, from, recordEnd, timeout)::next));
    }
    return this;
  }

  /**
   * Adds backups as sources of orders. Their orders must be the first orders of the history that is
   * being copied.
   */
  RowSources ordersOf(List<BackupFiles> backups) {
    for (BackupFiles backup : backups) {
      orders.add(
          new Source<>(
              "the backup " + backup.directory(),
              from -> {
                OrderFileReader rows = backup.ordersFrom(from);
                return skipping(rows::next, rows, row -> row.number() < from);
              }));
    }
    return this;
  }

  /**
   * Adds backups as sources of journal records. Their journals must be the beginning of the journal
   * that is being copied.
   */
  RowSources recordsOf(List<BackupFiles> backups) {
    for (BackupFiles backup : backups) {
      records.add(
          new Source<>(
              "the backup " + backup.directory(),
              from -> {
                var rows =
                    new JournalFileReader(
                        backup.directory(),
                        backup.manifest().journalFiles().stream()
                            .filter(file -> file.first() + file.count() > from)
                            .toList());
                return skipping(rows::next, rows, row -> row.number() < from);
              }));
    }
    return this;
  }

  CheckedRows<LoggedOrder> orders() {
    return new CheckedRows<>("order", orders.stream(), warnings);
  }

  CheckedRows<JournalRecord> records() {
    return new CheckedRows<>("record", records.stream(), warnings);
  }

  private static <T> Cursor<T> skipping(Cursor<T> rows, Closeable file, Predicate<T> early) {
    return new Cursor<>() {
      @Override
      public @Nullable T next() throws IOException, InterruptedException {
        T row = rows.next();
        while (row != null && early.test(row)) {
          row = rows.next();
        }
        return row;
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }
}
