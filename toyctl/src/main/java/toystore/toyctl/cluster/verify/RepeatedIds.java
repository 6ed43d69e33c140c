package toystore.toyctl.cluster.verify;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first id that occurs twice in a sequence of any length, with bounded memory. Ids are
 * kept in memory until the capacity is reached. Further ids are partitioned into temporary files by
 * their hash, so that equal ids end up in the same file. Each file is then searched recursively in
 * the same way. An id needs 24 bytes on disk.
 */
final class RepeatedIds implements Closeable {
  private static final int FILES = 64;
  private static final int RECORD_BYTES = 3 * Long.BYTES;

  /** The second occurrence of an id. */
  record Repetition(UUID id, long position) {}

  private record Part(FileChannel file, DataOutputStream out) {}

  private final int capacity;
  private final int depth;
  private final Set<UUID> inMemory = new HashSet<>();
  private final Map<Integer, Part> parts = new HashMap<>();
  private @Nullable Repetition first;

  /** Creates a search that has at most {@code capacity} ids in memory. */
  RepeatedIds(int capacity) {
    this(capacity, 0);
  }

  private RepeatedIds(int capacity, int depth) {
    this.capacity = capacity;
    this.depth = depth;
  }

  /** Adds the next id. The positions must increase. */
  void add(UUID id, long position) throws IOException {
    if (first != null) {
      return;
    }
    if (inMemory.contains(id)) {
      first = new Repetition(id, position);
    } else if (inMemory.size() < capacity) {
      inMemory.add(id);
    } else {
      DataOutputStream out = partOf(id).out();
      out.writeLong(id.getMostSignificantBits());
      out.writeLong(id.getLeastSignificantBits());
      out.writeLong(position);
    }
  }

  private Part partOf(UUID id) throws IOException {
    // The hash depends on the recursion depth. Otherwise all ids of one file would end up in the
    // same file again at the next level.
    long high = new SplittableRandom(id.getMostSignificantBits() + depth).nextLong();
    int number = new SplittableRandom(high ^ id.getLeastSignificantBits()).nextInt(FILES);
    Part part = parts.get(number);
    if (part == null) {
      FileChannel file =
          FileChannel.open(
              Files.createTempFile("toystore-ids", null), READ, WRITE, DELETE_ON_CLOSE);
      part =
          new Part(
              file, new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file))));
      parts.put(number, part);
    }
    return part;
  }

  /**
   * Ends the sequence. Returns the repetition with the lowest position, or null if there is none.
   */
  @Nullable Repetition findFirst() throws IOException {
    inMemory.clear();
    for (Part part : parts.values()) {
      Repetition found = search(part);
      if (found != null && (first == null || found.position() < first.position())) {
        first = found;
      }
    }
    return first;
  }

  private @Nullable Repetition search(Part part) throws IOException {
    part.out().flush();
    try (RepeatedIds ids = new RepeatedIds(capacity, depth + 1);
        DataInputStream in =
            new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(part.file().position(0))))) {
      for (long left = part.file().size() / RECORD_BYTES; left > 0; left--) {
        ids.add(new UUID(in.readLong(), in.readLong()), in.readLong());
      }
      return ids.findFirst();
    }
  }

  /** Deletes the temporary files. */
  @Override
  public void close() throws IOException {
    for (Part part : parts.values()) {
      part.file().close();
    }
  }
}
