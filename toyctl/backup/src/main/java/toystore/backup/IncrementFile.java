package toystore.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;
import toystore.internal.message.CatalogEdits;
import toystore.internal.message.OrderHead;
import toystore.internal.stored.backup.JournalFileReader;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.ProductChangeLine;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalChain.Units;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.order.LoggedOrder;
import toystore.internal.text.FailureText;
import toystore.toyctl.cluster.TextTable;

/**
 * Reads and verifies the file of one increment. An increment contains the changes of a store from
 * one restore point to the next. The file {@code README.txt} of a backup describes the format.
 */
final class IncrementFile implements Closeable {
  static final int FORMAT = 1;

  /**
   * The first line of the file. It is followed by the products, the changes of products, the
   * journal records and the orders.
   *
   * @param whole whether the file has all products, which replace the earlier ones. Otherwise it
   *     has only the edited products
   * @param settings the text of the store's settings file, or null if this increment does not save
   *     the settings
   */
  record Header(
      int format,
      RestorePoint.State before,
      RestorePoint.State after,
      CatalogEdits.Mark mark,
      long catalogIndex,
      boolean whole,
      int products,
      @Nullable String settings) {}

  /**
   * Receives the content of an increment while it is read. Damage can be detected as late as the
   * end of the file, so the content is valid only if the read then succeeds.
   */
  interface Sink {
    Sink NONE = new Sink() {};

    default void header(Header header) {}

    default void product(Stock product) {}

    default void change(ProductChangeLine change) {}

    default void record(JournalRecord record) throws IOException {}

    default void order(LoggedOrder order) throws IOException {}

    /**
     * Receives the increment's totals, by the name of the product or pool. {@code ordered} has the
     * quantities in the increment's orders. {@code moved} has the units that its journal records
     * have reserved, ordered or returned.
     */
    default void units(Map<String, Long> ordered, Map<String, Units> moved) {}
  }

  /**
   * Signals that the increment itself is missing or unusable. It distinguishes this from a failure
   * of the {@link Sink}, such as a failed write of the copied rows.
   */
  static final class UnreadableException extends IOException {
    UnreadableException(Path file, String why, @Nullable Throwable cause) {
      super("the increment " + file + " " + why, cause);
    }
  }

  private interface Read<T> {
    T get() throws IOException;
  }

  private final Path file;
  private final BufferedReader lines;

  private IncrementFile(Path file) throws IOException {
    this.file = file;
    this.lines = checked(() -> JournalFileReader.lines(file));
  }

  /**
   * Reads a whole increment into the sink, and returns its header.
   *
   * @param before the state at which the increment must begin, or null to accept any
   */
  static Header read(Path file, RestorePoint.@Nullable State before, Sink sink) throws IOException {
    try (IncrementFile increment = new IncrementFile(file)) {
      JsonNode first = increment.checked(() -> Json.tree(increment.line().getBytes(UTF_8)));
      if (first.path("format").asInt(0) > FORMAT) {
        throw new UnreadableException(file, "needs a newer version of toyctl", null);
      }
      Header header = increment.checked(() -> Json.fromJson(Json.toJson(first), Header.class));
      if (before != null && !header.before().equals(before)) {
        throw new UnreadableException(file, "does not continue the restore point before it", null);
      }
      increment.readRows(header, sink);
      return header;
    }
  }

  private void readRows(Header header, Sink sink) throws IOException {
    sink.header(header);
    for (int i = 0; i < header.products(); i++) {
      sink.product(checked(() -> next(Stock.class)));
    }
    for (long i = header.before().changes(); i < header.after().changes(); i++) {
      sink.change(checked(() -> next(ProductChangeLine.class)));
    }
    OrderHead from = header.before().head();
    OrderHead to = header.after().head();
    JournalChain records = new JournalChain(from.records(), from.recordHash());
    while (records.next() < to.records()) {
      sink.record(checked(() -> added(JournalRecord.fromJson(line()), records::add)));
    }
    OrderChain orders = new OrderChain(from.orders(), from.orderHash());
    while (orders.next() < to.orders()) {
      sink.order(checked(() -> added(next(LoggedOrder.class), orders::add)));
    }
    // Read to the end of the file, because only then does gzip verify its checksum.
    if (checked(lines::read) >= 0
        || !records.hash().equals(to.recordHash())
        || !orders.hash().equals(to.orderHash())) {
      throw new UnreadableException(file, "does not end as it states", null);
    }
    sink.units(orders.quantities(), records.units());
  }

  private static <T> T added(T row, CheckedRows.Chain<T> chain) throws IOException {
    chain.add(row);
    return row;
  }

  private <T> T next(Class<T> type) throws IOException {
    return Json.fromJson(line().getBytes(UTF_8), type);
  }

  private String line() throws IOException {
    String line = lines.readLine();
    if (line == null) {
      throw new EOFException();
    }
    return line;
  }

  private <T> T checked(Read<T> read) throws IOException {
    try {
      return read.get();
    } catch (NoSuchFileException e) {
      throw new UnreadableException(file, "is missing", e);
    } catch (AccessDeniedException | ClosedByInterruptException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw new UnreadableException(
          file,
          "is damaged"
              + (FailureText.isExpected(e)
                  ? ": " + TextTable.printable(FailureText.reason(e))
                  : ""),
          e);
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
