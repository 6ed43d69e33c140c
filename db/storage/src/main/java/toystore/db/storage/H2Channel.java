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
    return file.read(into, position);
  }

  @Override
  public synchronized int write(ByteBuffer bytes, long position) throws IOException {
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
