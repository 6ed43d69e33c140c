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
 * The channel through which H2 reads and writes its database file. Unlike an ordinary file channel,
 * it stays open if a reading thread is interrupted. It also records each write since the last sync
 * in {@link UnsyncedWrites}, for the recovery from a crash.
 */
final class H2Channel extends FileBaseDefault {
  /**
   * A switch that makes the channel sync all earlier writes before it overwrites an existing part
   * of the file. The switch is on while this scoped value is bound.
   *
   * <p>H2 reuses the space of old data once a later commit has replaced them, even if that commit
   * is not durable yet. A power loss could then destroy both the old data and the later commit. The
   * sync prevents this, because it makes the later commit durable first.
   */
  static final ScopedValue<Boolean> SYNC_BEFORE_OVERWRITING = ScopedValue.newInstance();

  private final UninterruptibleFile file;
  private final UnsyncedWrites unsynced;

  /** The thread that has opened the file. No other thread writes the file. */
  private final Thread writer = Thread.currentThread();

  /**
   * The exception of a failed read on the writer thread, or null. Once it is set, the channel
   * refuses all writes. This is necessary because H2 discards a transaction's undo log if a read
   * fails in the middle of its commit. H2 would then write the half-finished commit to the file,
   * and no later start could distinguish it from a complete commit.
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
    // Writes to the file header need no record, because H2FileRecovery rewrites the header anyway.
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
