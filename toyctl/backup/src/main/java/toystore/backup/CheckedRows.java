package toystore.backup;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.ErrorText;

/**
 * Reads consecutive rows, which are orders or journal records, from several replicas or backups. If
 * one source lacks a row or has it damaged, the next source is tried. A source that fails moves to
 * the end of the list. It is not removed, because it may still have a later row that the other
 * sources have lost.
 */
final class CheckedRows<T> implements Closeable {
  /** Iterates over the rows of one source. */
  interface Cursor<T> extends Closeable {
    /** Returns the next row, or null after the last row. */
    @Nullable T next() throws IOException, InterruptedException;

    @Override
    default void close() throws IOException {}
  }

  /**
   * Checks consecutive rows against their hash chain. If a row does not fit, {@code add} throws an
   * exception and leaves the chain unchanged.
   */
  interface Chain<T> {
    void add(T row) throws IOException;
  }

  /**
   * A replica or a backup from which rows can be read.
   *
   * @param from opens a cursor that begins at the given row number
   */
  record Source<T>(String name, LongFunction<Cursor<T>> from) {}

  private static final int MAX_REASONS = 5;

  private final String kind;
  private final Deque<Source<T>> sources;
  private final Consumer<String> warnings;
  private final Set<String> damaged = new HashSet<>();
  private @Nullable Cursor<T> cursor;
  private long position;

  CheckedRows(String kind, Stream<Source<T>> sources, Consumer<String> warnings) {
    this.kind = kind;
    this.sources = new ArrayDeque<>(sources.toList());
    this.warnings = warnings;
  }

  /**
   * Reads the row with this number, and adds it to the chain.
   *
   * @throws IOException if no source has an intact copy of the row
   */
  T read(long number, Chain<T> chain) throws IOException, InterruptedException {
    if (number != position) {
      close();
    }
    List<String> failures = new ArrayList<>();
    while (failures.size() < sources.size()) {
      Source<T> source = sources.getFirst();
      T row = null;
      try {
        cursor = cursor == null ? source.from().apply(number) : cursor;
        row = cursor.next();
        if (row != null) {
          chain.add(row);
          position = number + 1;
          return row;
        }
        failures.add(source.name() + " lacks " + kind + " " + number);
      } catch (IOException e) {
        failures.add(source.name() + (row == null ? ": " : " is damaged: ") + ErrorText.reason(e));
        if (row != null && damaged.add(source.name())) {
          warnings.accept(failures.getLast());
        }
      }
      close();
      sources.addLast(sources.removeFirst());
    }
    throw new IOException(
        "there is no intact copy of "
            + kind
            + " "
            + number
            + ": "
            + String.join("; ", failures.stream().limit(MAX_REASONS).toList()));
  }

  @Override
  public void close() throws IOException {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
