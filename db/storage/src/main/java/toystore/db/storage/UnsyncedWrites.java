package toystore.db.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.DurableFiles;
import toystore.db.log.files.UninterruptibleFile;

/**
 * The file {@code NAME.unsynced}, which lists all writes to an H2 file since its last sync, with
 * their checksums. After a crash, {@link H2FileRecovery} uses this list to find out which writes
 * are intact.
 *
 * <p>The list consists of a header and one record for each write. After each sync of the H2 file,
 * this class empties the list by writing and syncing a header with a new <i>generation</i> number.
 * The checksum of each record depends on the generation, so records of earlier generations become
 * invalid.
 *
 * <p>Records are not synced. If a power loss destroys a record, the recovery treats that write and
 * all later writes as lost.
 */
final class UnsyncedWrites implements Closeable {
  private static final byte[] MAGIC = "ToyWrts2".getBytes(US_ASCII);

  /**
   * The magic bytes of the older file format, whose header lacks the position of the newest synced
   * chunk.
   */
  private static final byte[] FIRST_MAGIC = "ToyWrts1".getBytes(US_ASCII);

  private static final int HEADER_BYTES = MAGIC.length + 4 * Long.BYTES + Integer.BYTES;

  /**
   * One write to the H2 file.
   *
   * @param checksum the CRC-32C of the written bytes
   * @param version the version of the {@linkplain H2Chunk chunk} to which the bytes belong
   */
  record Write(long position, int length, int checksum, long version) {
    static final int BYTES = 2 * Long.BYTES + 3 * Integer.BYTES;
  }

  /**
   * The content of the list.
   *
   * @param fileId the {@linkplain H2Header#fileId id} of the H2 file, or 0 if the H2 file was never
   *     synced
   * @param synced the newest chunk of the H2 file at its last sync
   * @param writes all writes since that sync, in order
   */
  record Content(long generation, long fileId, H2Chunk.ChunkLocation synced, List<Write> writes) {
    /**
     * Returns whether this list belongs to the H2 file with the given id. It may instead belong to
     * an earlier H2 file that has since been replaced.
     */
    boolean belongsTo(long id) {
      return fileId == id || (fileId <= 0 && !writes.isEmpty());
    }
  }

  private final UninterruptibleFile file;
  private long generation;
  private H2Chunk.ChunkLocation newest;
  private long end = HEADER_BYTES;

  private UnsyncedWrites(UninterruptibleFile file, long generation, H2Chunk.ChunkLocation newest) {
    this.file = file;
    this.generation = generation;
    this.newest = newest;
  }

  /** Returns the path of the list that belongs to an H2 file. */
  static Path pathFor(Path h2File) {
    String name = String.valueOf(h2File.getFileName());
    return h2File.resolveSibling(name.replace(H2File.SUFFIX, "") + ".unsynced");
  }

  /** Creates an empty list at this path, replacing any existing list, and makes it durable. */
  static void reset(Path path, long fileId, H2Chunk.ChunkLocation synced) throws IOException {
    DurableFiles.replace(path, header(0, fileId, synced).array());
  }

  private static ByteBuffer header(long generation, long fileId, H2Chunk.ChunkLocation synced) {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.put(MAGIC).putLong(generation).putLong(fileId);
    header.putLong(synced.version()).putLong(synced.position());
    return header.putInt(checksum(header.slice(0, header.position()), 0)).flip();
  }

  /**
   * Reads a list in the current or the older format. Returns null if there is no list, if its
   * header is damaged, or if its format is unknown.
   */
  static @Nullable Content read(Path path) throws IOException {
    if (!StoredFiles.exists(path)) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path));
    boolean firstFormat = beginsWith(FIRST_MAGIC, bytes);
    int headerBytes = firstFormat ? HEADER_BYTES - Long.BYTES : HEADER_BYTES;
    if (!isWhole(bytes, 0, headerBytes, 0) || !(firstFormat || beginsWith(MAGIC, bytes))) {
      return null;
    }
    bytes.position(MAGIC.length);
    long generation = bytes.getLong();
    long fileId = bytes.getLong();
    H2Chunk.ChunkLocation synced =
        new H2Chunk.ChunkLocation(
            bytes.getLong(), firstFormat ? H2Chunk.ChunkLocation.UNKNOWN : bytes.getLong());
    List<Write> writes = new ArrayList<>();
    for (int at = headerBytes; isWhole(bytes, at, Write.BYTES, generation); at += Write.BYTES) {
      ByteBuffer next = bytes.slice(at, Write.BYTES);
      writes.add(new Write(next.getLong(), next.getInt(), next.getInt(), next.getLong()));
    }
    return new Content(generation, fileId, synced, writes);
  }

  private static boolean beginsWith(byte[] magic, ByteBuffer bytes) {
    return bytes.limit() >= magic.length
        && bytes.slice(0, magic.length).equals(ByteBuffer.wrap(magic));
  }

  /**
   * Returns whether the buffer contains the whole range, and the last four bytes of the range are
   * the correct checksum for this generation.
   */
  private static boolean isWhole(ByteBuffer bytes, int start, int length, long generation) {
    int checked = length - Integer.BYTES;
    return start + length <= bytes.limit()
        && checksum(bytes.slice(start, checked), generation) == bytes.getInt(start + checked);
  }

  static int checksum(ByteBuffer bytes) {
    return Checksum.of(bytes.duplicate());
  }

  private static int checksum(ByteBuffer bytes, long generation) {
    return checksum(bytes) ^ Long.hashCode(generation);
  }

  /** Opens an existing list, which must be empty, so that writes can be added to it. */
  static UnsyncedWrites openEmpty(Path path) throws IOException {
    Content content = read(path);
    if (content == null || !content.writes().isEmpty()) {
      throw new IOException(path + " is not empty");
    }
    return new UnsyncedWrites(
        UninterruptibleFile.open(path, StandardOpenOption.WRITE),
        content.generation(),
        content.synced());
  }

  /** Adds a write that is about to be made. Does not change the position of the buffer. */
  void add(long position, ByteBuffer bytes) throws IOException {
    long version = H2Chunk.version(bytes);
    if (version > newest.version()) {
      newest = new H2Chunk.ChunkLocation(version, position);
    }
    ByteBuffer write = ByteBuffer.allocate(Write.BYTES);
    write.putLong(position).putInt(bytes.remaining()).putInt(checksum(bytes));
    write.putLong(newest.version());
    write.putInt(checksum(write.slice(0, write.position()), generation)).flip();
    file.write(write, end);
    end += Write.BYTES;
  }

  boolean isEmpty() {
    return end == HEADER_BYTES;
  }

  /** Empties the list. Call this method after each sync of the H2 file. */
  void synced(long fileId) throws IOException {
    if (!isEmpty()) {
      generation++;
      // The header is in one sector, so a power loss leaves either the old or the new header.
      file.write(header(generation, fileId, newest), 0);
      file.force(false);
      end = HEADER_BYTES;
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
