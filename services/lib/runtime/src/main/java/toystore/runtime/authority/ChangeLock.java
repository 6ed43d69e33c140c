package toystore.runtime.authority;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Lets only one process at a time change the files in a directory. Without this lock, two processes
 * could read a file at the same time, and the later write would undo the earlier one.
 */
final class ChangeLock implements Closeable {
  private static final String NAME = ".lock";

  /**
   * The longest wait for the lock. The holder of the lock can need many seconds to issue a
   * certificate on a busy host.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final Duration POLL = Duration.ofMillis(10);

  private final FileChannel channel;

  private ChangeLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Waits until the lock of the directory is free, and acquires it. The lock is released by {@link
   * #close}, or when the process ends.
   *
   * @throws IOException if the lock is still held after a minute, or if the directory cannot be
   *     written
   */
  static ChangeLock of(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      long begin = System.nanoTime();
      while (!tryLock(channel)) {
        if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
          throw new IOException("another process is changing the files in " + directory);
        }
        Thread.sleep(POLL);
      }
      return new ChangeLock(channel);
    } catch (InterruptedException e) {
      channel.close();
      Thread.currentThread().interrupt();
      throw (IOException) new InterruptedIOException("interrupted").initCause(e);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      // Another thread of this process has the lock.
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
