package toystore.lab.faults;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/**
 * Controls a shared library ({@code disk.c}) that makes the disk of one process fail. The library
 * intercepts the calls with which the process writes or syncs files below one directory. It needs a
 * C compiler, but neither a kernel module nor special privileges.
 *
 * <p>Intercepting these calls is sufficient, because no node writes to a memory-mapped file.
 */
public final class DiskFaultShim {
  /**
   * The fields of the control file, in the order in which {@code disk.c} declares them. This class
   * and the library both map that file into memory and communicate through it.
   */
  enum Field {
    ARMED(0),
    WRITE_ERRNO(1),
    SYNC_ERRNO(2),
    SKIP_SYNC(3),
    WRITE_DELAY_US(4),
    SYNC_DELAY_US(5),
    WRITES_LEFT(6),
    WRITES(7),
    SYNCS(8),
    RECORDS_WRITES(9);

    private final int offset;

    Field(int position) {
      offset = position * Long.BYTES;
    }
  }

  private final Path library;
  private final Path controlFile;
  private final Path directory;
  private final MappedByteBuffer control;

  private DiskFaultShim(Path library, Path controlFile, Path directory, MappedByteBuffer control) {
    this.library = library;
    this.controlFile = controlFile;
    this.directory = directory;
    this.control = control;
  }

  /** Returns whether this machine can compile and load the library. */
  public static boolean isSupported() {
    return PreloadedLibrary.isSupported();
  }

  /** Compiles the library. Any number of processes can use the compiled library. */
  public static Path compile(Path directory) throws IOException, InterruptedException {
    return PreloadedLibrary.compile("disk", directory);
  }

  /**
   * Prepares the library for one process, which must be started with {@link #environment}.
   *
   * @param library the path of the compiled library, from {@link #compile}
   * @param controlFile a new file through which this object sends commands to the library
   * @param directory the directory whose files are affected; this method creates the directory if
   *     it does not exist
   */
  public static DiskFaultShim forProcess(Path library, Path controlFile, Path directory)
      throws IOException {
    Files.createDirectories(directory);
    try (FileChannel file =
        FileChannel.open(
            controlFile,
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE)) {
      MappedByteBuffer control =
          file.map(FileChannel.MapMode.READ_WRITE, 0, (long) Field.values().length * Long.BYTES);
      control.order(ByteOrder.nativeOrder());
      return new DiskFaultShim(library, controlFile, directory.toRealPath(), control);
    }
  }

  /** Returns the environment variables that the process needs to load the library. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toAbsolutePath().toString(),
        "TOYDISK_CONTROL", controlFile.toAbsolutePath().toString(),
        "TOYDISK_DIRECTORY", directory.toString());
  }

  /** Sets a field of the control file and activates the faults. */
  void arm(Field field, long value) {
    put(field, value);
    put(Field.ARMED, 1);
  }

  /** Ends all faults. The recording of writes, if it is on, continues. */
  void disarm() {
    for (Field field : Field.values()) {
      if (field != Field.RECORDS_WRITES) {
        put(field, 0);
      }
    }
  }

  /**
   * Makes the library record the file, offset and length of every later write, even while no fault
   * is active. Returns an object that reads these records.
   */
  RecordedWrites recordWrites() throws IOException {
    Path file = controlFile.resolveSibling(controlFile.getFileName() + ".writes");
    if (!Files.exists(file)) {
      Files.createFile(file);
    }
    put(Field.RECORDS_WRITES, 1);
    return new RecordedWrites(file, (int) Files.size(file));
  }

  private void put(Field field, long value) {
    control.putLong(field.offset, value);
  }

  long get(Field field) {
    return control.getLong(field.offset);
  }
}
