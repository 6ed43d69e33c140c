package toystore.toyctl.cluster.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.config.Topology.Node;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.OrderFileReader;
import toystore.protocol.journal.JournalRecord;
import toystore.protocol.message.LoggedOrder;
import toystore.toyctl.cluster.backup.CheckedRows.Cursor;
import toystore.toyctl.cluster.backup.CheckedRows.Source;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.verify.LogCursor;

/**
 * The places from which a backup takes its orders and records.
 *
 * @param replicas the order replicas that have all rows of the backup, the preferred one first
 * @param timeout the time limit for one page
 */
record RowSources(
    NodeClient client, List<Node> replicas, Duration timeout, Consumer<String> warnings) {
  /** The orders of the replicas, and then those of backups that the store continues. */
  CheckedRows<LoggedOrder> orders(List<BackupFiles> earlier) {
    return new CheckedRows<>(
        "order",
        Stream.concat(
            replicas.stream().map(node -> new Source<>(node.name(), from -> ordersOf(node, from))),
            earlier.stream()
                .map(
                    backup ->
                        new Source<>(
                            "the backup " + backup.directory(), from -> ordersOf(backup, from)))),
        warnings);
  }

  CheckedRows<JournalRecord> records() {
    return new CheckedRows<>(
        "record",
        replicas.stream().map(node -> new Source<>(node.name(), from -> recordsOf(node, from))),
        warnings);
  }

  private Cursor<LoggedOrder> ordersOf(Node replica, long from) {
    ExecutorService fetcher = Executors.newVirtualThreadPerTaskExecutor();
    LogCursor rows = new LogCursor(client, replica, from - 1, timeout, fetcher);
    return new Cursor<>() {
      @Override
      public @Nullable LoggedOrder next() throws IOException, InterruptedException {
        return rows.next();
      }

      @Override
      public void close() {
        fetcher.shutdownNow();
      }
    };
  }

  private static Cursor<LoggedOrder> ordersOf(BackupFiles backup, long from) {
    OrderFileReader rows = backup.ordersFrom(from);
    return new Cursor<>() {
      @Override
      public @Nullable LoggedOrder next() throws IOException {
        LoggedOrder order = rows.next();
        while (order != null && order.number() < from) {
          order = rows.next();
        }
        return order;
      }

      @Override
      public void close() throws IOException {
        rows.close();
      }
    };
  }

  private Cursor<JournalRecord> recordsOf(Node replica, long from) {
    return new Cursor<>() {
      private final Deque<JournalRecord> page = new ArrayDeque<>();
      private long fetched = from;

      @Override
      public @Nullable JournalRecord next() throws IOException, InterruptedException {
        if (page.isEmpty()) {
          page.addAll(client.journal(replica, fetched, timeout));
          fetched += page.size();
        }
        return page.poll();
      }
    };
  }
}
