package toystore.db.storage;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.BoundedInput;

/**
 * Finds out whether the previous process ran out of memory because an H2 file is damaged.
 *
 * <p>If H2 reads a damaged length field, it tries to allocate that many bytes. The node's JVM then
 * exits at once, without an exception that the node could catch. But the JVM exits in the same way
 * if its heap is merely too small for an intact file.
 *
 * <p>To distinguish the two cases, this class makes the JVM write a heap dump if it runs out of
 * memory while it opens the file. It also writes the maximum heap size to a small file, the
 * <i>opening record</i>. The next process compares the size of the dump with that maximum. If the
 * heap was far from full, a single allocation was too large, which happens only with a damaged
 * file.
 */
public final class OpeningRecord {
  /**
   * The type byte of the marker that ends a complete heap dump. The marker's other two fields, a
   * time and a length, are both 0.
   */
  private static final long DUMP_END = 0x2c;

  private static final int DUMP_END_BYTES = 9;

  /** A file that contains the maximum heap size of the process that opens the H2 file, in bytes. */
  private final Path record;

  private final Path heapDump;

  /**
   * Creates the object that manages the opening record of an H2 file. Does not access the disk.
   *
   * @param file the path of the H2 file without H2's suffix
   */
  public OpeningRecord(Path file) {
    this.record = file.resolveSibling(file.getFileName() + ".opening");
    this.heapDump = file.resolveSibling(file.getFileName() + ".opening.hprof");
  }

  /**
   * Whether the last process that opened the file ended because the file is damaged. Returns false
   * if the heap was full, if another program killed the process, or if the heap dump is incomplete.
   */
  public boolean showsDamage() throws IOException {
    if (!StoredFiles.exists(record) || !StoredFiles.exists(heapDump)) {
      return false;
    }
    String heapBytes = BoundedInput.NOTE.text(record).strip();
    return heapBytes.matches("[0-9]{1,18}")
        && isComplete(heapDump)
        && !isAlmostFull(Files.size(heapDump), Long.parseLong(heapBytes));
  }

  private static boolean isComplete(Path dump) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(dump.toFile(), "r")) {
      if (file.length() < DUMP_END_BYTES) {
        return false;
      }
      file.seek(file.length() - DUMP_END_BYTES);
      return file.readByte() == DUMP_END && file.readLong() == 0;
    }
  }

  /** Returns whether more than two thirds of the heap are in use. */
  static boolean isAlmostFull(long usedBytes, long heapBytes) {
    return usedBytes > heapBytes / 3 * 2;
  }

  /** Records that this process begins to open the file, and turns on the heap dump. */
  public void begin() throws IOException {
    Files.deleteIfExists(heapDump);
    Files.writeString(record, Long.toString(Runtime.getRuntime().maxMemory()));
    setOption("HeapDumpPath", heapDump.toAbsolutePath().toString());
    setOption("HeapDumpOnOutOfMemoryError", "true");
  }

  /**
   * Turns off the heap dump and deletes the record. Call this method when the opening has
   * succeeded, or has failed with a known reason.
   */
  public void end() throws IOException {
    setOption("HeapDumpOnOutOfMemoryError", "false");
    delete();
  }

  /** Deletes the record and the heap dump, if they exist. */
  public void delete() throws IOException {
    Files.deleteIfExists(heapDump);
    Files.deleteIfExists(record);
  }

  private static void setOption(String name, String value) {
    ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).setVMOption(name, value);
  }
}
