package toystore.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.BackupManifest.OrderFile;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalChain.Units;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;

/**
 * The two kinds of rows in a backup: orders and journal records. Rows of both kinds are numbered
 * and never change. Each row has a running hash, which also covers all earlier rows of its kind.
 */
enum RowKind {
  ORDERS,
  RECORDS;

  /**
   * A file whose rows were checked.
   *
   * @param hash the running hash of its last row
   * @param units for each product and pool, the units that the file's rows have ordered, reserved
   *     or returned
   */
  record Span(OrderFile file, String hash, Map<String, Units> units) {
    Span(OrderFile file, OrderChain chain) {
      this(file, chain.hash(), new HashMap<>());
      chain.quantities().forEach((name, sold) -> units.put(name, new Units(0, sold, 0, false)));
    }
  }

  List<OrderFile> files(BackupManifest manifest) {
    return this == ORDERS ? manifest.orders().files() : manifest.journalFiles();
  }

  static List<OrderFile> allFiles(BackupManifest manifest) {
    return Stream.of(values()).flatMap(kind -> kind.files(manifest).stream()).toList();
  }

  /** Checks each row of a file against its running hash. */
  Span read(Path backup, OrderFile file, String hashBefore) throws IOException {
    if (this == ORDERS) {
      OrderChain chain = new OrderChain(file.first(), hashBefore);
      try (OrderFileReader rows = new OrderFileReader(backup, List.of(file))) {
        for (LoggedOrder row = rows.next(); row != null; row = rows.next()) {
          chain.add(row);
        }
      }
      return new Span(ending(file, chain.next()), chain);
    }
    JournalChain chain = new JournalChain(file.first(), hashBefore);
    try (JournalFileReader rows = new JournalFileReader(backup, List.of(file))) {
      for (JournalRecord row = rows.next(); row != null; row = rows.next()) {
        chain.add(row);
      }
    }
    return new Span(ending(file, chain.next()), chain.hash(), chain.units());
  }

  private static OrderFile ending(OrderFile file, long end) throws IOException {
    if (end != file.first() + file.count()) {
      throw new IOException(file.name() + " does not end as the manifest states");
    }
    return file;
  }
}
