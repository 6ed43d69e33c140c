package toystore.db.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.h2.store.fs.FileBaseDefault;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.UninterruptibleFile;

/**
 * An H2 file that H2 reads and writes. An interrupt of a reading thread does not close the file.
 * This class records each write until the next sync ({@link UnsyncedWrites}).
 */
final class H2Channel extends FileBaseDefault {
  /**
   * Bound while every write to an existing part of a file must be preceded by a sync. Then a write
   * overwrites only what the state of the last sync does not need: H2 reuses the space of a commit
   * only after a later commit has replaced it.
   */
  static final ScopedValue<Boolean> SYNC_BEFORE_OVERWRITING = ScopedValue.newInstance();

  private final UninterruptibleFile file;
  private final UnsyncedWrites unsynced;

  /** The thread that opens the file is the only one that writes it. */
  private final Thread writer = Thread.currentThread();

  /**
   * If a read fails in the middle of a commit, H2 discards the undo log and then writes the part
   * that it has committed. No later start could tell that from a whole commit.
   */
  private volatile @Nullable IOException failedReadOfWriter;

  private H2Channel(UninterruptibleFile file, UnsyncedWrites unsynced) {
    this.file = file;
    this.unsynced = unsynced;
  }

  static H2Channel open(Path path) throws IOException {
    UnsyncedWrites unsynced = UnsyncedWrites.openEmpty(UnsyncedWrites.pathFor(path));
    try {
      return new H2Channel(
          UninterruptibleFile.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
          unsynced);
    } catch (IOException e) {
      unsynced.close();
      throw e;
    }
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  @SuppressWarnings("UnsynchronizedOverridesSynchronized") // several threads may read at once
  public int read(ByteBuffer into, long position) throws IOException {
    try {
      return file.read(into, position);
    } catch (IOException e) {
      if (Thread.currentThread().equals(writer)) {
        failedReadOfWriter = e;
      }
      throw e;
    }
  }

  @Override
  public synchronized int write(ByteBuffer bytes, long position) throws IOException {
    if (failedReadOfWriter != null) {
      throw new IOException("nothing is written after a failed read", failedReadOfWriter);
    }
    int length = bytes.remaining();
    // H2FileRecovery writes the header again.
    if (position >= H2Header.BYTES) {
      if (SYNC_BEFORE_OVERWRITING.isBound() && !unsynced.isEmpty() && position < file.size()) {
        force(false);
      }
      unsynced.add(position, bytes);
    }
    file.write(bytes, position);
    return length;
  }

  @Override
  protected synchronized void implTruncate(long length) throws IOException {
    file.truncate(length);
  }

  @Override
  public synchronized void force(boolean metadata) throws IOException {
    file.force(metadata);
    unsynced.synced(H2Header.fileId(file));
  }

  @Override
  public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return file.tryLock(position, size, shared);
  }

  @Override
  protected synchronized void implCloseChannel() throws IOException {
    try {
      file.close();
    } finally {
      unsynced.close();
    }
  }
}
