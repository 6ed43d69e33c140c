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
 * Reads consecutive orders or records, each from a source that has it intact. A source that fails
 * is asked last from then on, because it can still have a row that the others have lost.
 */
final class CheckedRows<T> implements Closeable {
  /** The rows of one source. */
  interface Cursor<T> extends Closeable {
    /** Returns null after the last row. */
    @Nullable T next() throws IOException, InterruptedException;

    @Override
    default void close() throws IOException {}
  }

  /** Accepts the next row, or throws an exception and stays unchanged. */
  interface Chain<T> {
    void add(T row) throws IOException;
  }

  /**
   * A replica or a backup.
   *
   * @param from begins at the row with a number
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
   * Reads a row, and adds it to the chain.
   *
   * @throws IOException if no source has it intact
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
