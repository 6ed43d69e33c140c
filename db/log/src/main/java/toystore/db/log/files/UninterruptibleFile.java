package toystore.db.log.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An open file whose reads, writes and syncs are not affected by thread interrupts. With a {@link
 * java.nio.channels.FileChannel}, an interrupt would close the file, and the caller would not learn
 * whether a running sync has succeeded.
 *
 * <p>All operations run on the calling thread.
 */
public final class UninterruptibleFile implements Closeable {
  private static final ExecutorService CALLING_THREAD = new CallingThread();

  /**
   * The largest number of bytes in one write to the channel. The limit saves memory, because for
   * each thread the JDK keeps a buffer as large as that thread's largest write.
   */
  private static final int MAX_WRITE_BYTES = 1 << 20;

  private final AsynchronousFileChannel channel;

  private UninterruptibleFile(AsynchronousFileChannel channel) {
    this.channel = channel;
  }

  public static UninterruptibleFile open(Path path, OpenOption... options) throws IOException {
    return new UninterruptibleFile(
        AsynchronousFileChannel.open(path, Set.of(options), CALLING_THREAD));
  }

  /** Writes all remaining bytes of the buffer. */
  public void write(ByteBuffer bytes, long position) throws IOException {
    long next = position;
    int end = bytes.limit();
    while (bytes.position() < end) {
      bytes.limit(Math.min(end, bytes.position() + MAX_WRITE_BYTES));
      next += result(channel.write(bytes, next));
    }
  }

  /**
   * Reads bytes into the buffer.
   *
   * @return the number of bytes, or -1 if the position is at the end of the file or after it
   */
  public int read(ByteBuffer into, long position) throws IOException {
    return result(channel.read(into, position));
  }

  private static int result(Future<Integer> completed) throws IOException {
    if (completed.state() == Future.State.FAILED) {
      Throwable failure = completed.exceptionNow();
      throw failure instanceof IOException e ? e : new IOException(failure);
    }
    return completed.resultNow();
  }

  /** The length of the file in bytes. */
  public long size() throws IOException {
    return channel.size();
  }

  /**
   * Locks a part of the file against other processes.
   *
   * @return null if another process has locked this part
   */
  public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return channel.tryLock(position, size, shared);
  }

  /** Shortens the file to this length. Has no effect on a shorter file. */
  public void truncate(long length) throws IOException {
    channel.truncate(length);
  }

  /**
   * Makes the content durable.
   *
   * @param metadata whether to sync all metadata, or only the metadata that a reader of the content
   *     needs
   */
  public void force(boolean metadata) throws IOException {
    channel.force(metadata);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /** Runs each task on the thread that submits it. */
  private static final class CallingThread extends AbstractExecutorService {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return false;
    }

    @Override
    public boolean isTerminated() {
      return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return false;
    }
  }
}
