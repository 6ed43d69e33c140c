package toystore.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import toystore.db.log.ReplicatedState;
import toystore.db.log.StoredFiles;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.files.DurableFiles;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.Migrations;
import toystore.db.storage.OpeningRecord;
import toystore.db.storage.Quarantine;
import toystore.db.storage.RowChecksums;
import toystore.db.storage.StorageException;
import toystore.db.storage.WriteBehind;
import toystore.node.SharedProcess;

/**
 * The H2 file of a node, and the state that is loaded from the file.
 *
 * <p>The node can find damage when it opens the file, when it loads the state, or when it reads the
 * file later. If a later read finds damage, the node writes a <i>damage record</i>, a small file
 * beside the H2 file. The next start then treats the H2 file as damaged.
 *
 * <p>Damage can also make H2 allocate so much memory that the process ends while it opens the file.
 * To detect this, the node keeps an <i>opening record</i> ({@link OpeningRecord}) while it opens
 * the file: it writes a marker file, and makes the JVM dump the heap if it runs out of memory. From
 * the marker and the dump, the next start can tell whether damage caused the crash.
 *
 * @param <S> the type of the state to which the Raft log applies its entries
 */
final class DataFile<S extends ReplicatedState> {
  private static final System.Logger LOG = System.getLogger(DataFile.class.getName());

  private final Path file;
  private final Path damageRecord;
  private final OpeningRecord openingRecord;
  private final Migrations migrations;
  private final Database.Sizes sizes;
  private final WriteBehind.FlushPolicy flushPolicy;
  private final BiFunction<Database, WriteBehind.FlushPolicy, S> loadState;
  private final Consumer<Throwable> onFatal;

  /** Whether this process is opening the file now. */
  private volatile boolean opening;

  private volatile boolean replaced;

  /** An open H2 file and the state that was loaded from it. */
  record Opened<S>(Database database, RowChecksums checksums, S state) {}

  /**
   * Creates an object for an H2 file without opening the file.
   *
   * @param file the path of the H2 file without H2's suffix
   * @param loadState loads the state from the open file
   * @param onFatal called once, with the exception of the first write that fails or the first read
   *     that finds damage
   */
  DataFile(
      Path file,
      Migrations migrations,
      Database.Sizes sizes,
      WriteBehind.FlushPolicy flushPolicy,
      BiFunction<Database, WriteBehind.FlushPolicy, S> loadState,
      Consumer<Throwable> onFatal) {
    this.file = file;
    this.damageRecord = damageRecord(file);
    this.openingRecord = new OpeningRecord(file);
    this.migrations = migrations;
    this.sizes = sizes;
    this.flushPolicy = flushPolicy;
    this.loadState = loadState;
    this.onFatal = onFatal;
  }

  private static Path damageRecord(Path file) {
    return file.resolveSibling(file.getFileName() + ".damaged");
  }

  /** The path of the H2 file, with H2's suffix. */
  Path path() {
    return file.resolveSibling(file.getFileName() + Database.FILE_SUFFIX);
  }

  boolean exists() {
    return StoredFiles.exists(path());
  }

  void recordDamage(String damage) {
    recordDamage(file, damage);
  }

  /** Writes the damage record of an H2 file, so that the next start treats the file as damaged. */
  static void recordDamage(Path file, String damage) {
    Path damageRecord = damageRecord(file);
    try {
      DurableFiles.replace(damageRecord, (damage + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      LOG.log(Level.ERROR, "cannot write " + damageRecord, e);
    }
  }

  /**
   * Opens the H2 file, or creates it if it does not exist, and loads the state.
   *
   * @throws DamagedFileException if the file or its content is damaged, or if a damage record
   *     exists
   */
  Opened<S> open() {
    if (StoredFiles.exists(damageRecord)) {
      throw new DamagedFileException(path() + ": " + recordedDamage());
    }
    beginOpening();
    Opened<S> opened;
    try {
      opened = openAndLoad();
    } catch (RuntimeException | Error e) {
      // The opening record matters only if the process ends. This process still runs and can report
      // the exception, so delete the record.
      endOpening(e);
      throw e;
    }
    endOpening(null);
    return opened;
  }

  private void beginOpening() {
    try {
      if (openingRecord.showsDamage()) {
        throw new DamagedFileException(
            path()
                + ": the last process that opened this file ended because a damaged length in the"
                + " file needed more memory than the heap had");
      }
      // Write no opening record if several nodes share this JVM. The damaged file of another node
      // could then cause the heap dump, and this file would wrongly be regarded as damaged. After
      // such a crash, the supervisor starts each node in its own process, and the node with the
      // damaged file then detects the damage itself.
      if (!SharedProcess.isActive()) {
        openingRecord.begin();
      }
      opening = true;
    } catch (IOException e) {
      throw new StorageException("cannot write the opening record of " + path(), e);
    }
  }

  private void endOpening(@Nullable Throwable failure) {
    opening = false;
    try {
      openingRecord.end();
    } catch (IOException e) {
      if (failure == null) {
        throw new StorageException("cannot delete the opening record of " + path(), e);
      }
      failure.addSuppressed(e);
    }
  }

  /**
   * Reports a fatal failure, which ends the process. If the file is being opened, first deletes the
   * opening record. The next start does not need that record, because the cause of this failure is
   * known.
   */
  private void fail(Throwable failure) {
    if (opening) {
      endOpening(failure);
    }
    onFatal.accept(failure);
  }

  private Opened<S> openAndLoad() {
    Database database = Database.open(file, migrations, sizes, this::fail);
    try {
      migrations.requireTables(database);
      RowChecksums checksums = RowChecksums.open(database);
      checksums.checkAtStart();
      return new Opened<>(database, checksums, loadState.apply(database, flushPolicy));
    } catch (RuntimeException e) {
      database.close();
      // Report only real damage as damage. Other failures, for example too many open files, do not
      // mean that the file is damaged.
      throw !(e instanceof DamagedFileException) && Database.isDamageAtOpening(e)
          ? new DamagedFileException(String.valueOf(e.getMessage()), e)
          : e;
    }
  }

  /**
   * Opens a file that may be damaged, in order to read its intact rows. Damage that is found later
   * does not halt the node. Returns null if the file is missing, or if it is too damaged for H2 to
   * open.
   */
  @Nullable Database openRemains() {
    try {
      return exists() ? Database.open(file, migrations, sizes, _ -> {}) : null;
    } catch (DamagedFileException e) {
      LOG.log(Level.WARNING, "no row of " + path() + " can be read", e);
      return null;
    }
  }

  /** Returns a {@code DataFile} with the same file name and settings in another directory. */
  DataFile<S> in(Path directory) {
    return new DataFile<>(
        directory.resolve(file.getFileName()), migrations, sizes, flushPolicy, loadState, onFatal);
  }

  /**
   * Replaces this H2 file with {@code other}, and keeps the old file under a quarantine name. Both
   * files must be closed. The replacement is atomic: after a crash, either the old file or the new
   * file is at this path.
   */
  void replaceBy(DataFile<S> other) throws IOException {
    if (exists()) {
      DurableFiles.keepAside(path());
    }
    DurableFiles.rename(other.path(), path());
    quarantine("the H2 file was rebuilt", List.of(trace(), damageRecord));
  }

  private Path trace() {
    return file.resolveSibling(file.getFileName() + ".trace.db");
  }

  private String recordedDamage() {
    try {
      return BoundedInput.NOTE.text(damageRecord).strip();
    } catch (IOException e) {
      return "an earlier process found damage in this file";
    }
  }

  /**
   * Returns whether this process has quarantined the H2 file and has started with an empty file
   * instead.
   */
  boolean wasReplaced() {
    return replaced;
  }

  /**
   * Quarantines (renames) the H2 file, H2's trace file and the damage record, and deletes the
   * opening record.
   */
  void quarantine(String reason) {
    replaced |= exists();
    quarantine(reason, List.of(path(), trace(), damageRecord));
  }

  private void quarantine(String reason, List<Path> parts) {
    for (Path part : parts) {
      if (Files.exists(part)) {
        Path quarantined = Quarantine.setAside(part);
        LOG.log(
            Level.WARNING,
            "{0} was quarantined as {1}: {2}",
            part,
            quarantined.getFileName(),
            reason);
      }
    }
    try {
      openingRecord.delete();
    } catch (IOException e) {
      throw new StorageException("cannot delete the opening record of " + path(), e);
    }
  }
}
