package toystore.tests.support.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An open file or directory on a {@link SimulatedDisk}. The methods that use or change the
 * channel's current position are not thread-safe.
 */
final class SimulatedChannel extends FileChannel {
  private final SimulatedDisk disk;
  private final Path path;
  private final @Nullable SimulatedFile file;
  private long position;

  /**
   * Opens a file or a directory.
   *
   * @param file the file to open, or null if {@code path} is a directory
   */
  SimulatedChannel(SimulatedDisk disk, Path path, @Nullable SimulatedFile file) {
    this.disk = disk;
    this.path = path;
    this.file = file;
  }

  private SimulatedFile file() throws IOException {
    if (file == null) {
      throw new IOException("Is a directory");
    }
    return file;
  }

  @Override
  public int read(ByteBuffer into, long from) throws IOException {
    int left = disk.length(file()) - (int) from;
    if (left <= 0) {
      return -1;
    }
    byte[] bytes = new byte[Math.min(left, into.remaining())];
    disk.read(file(), (int) from, bytes);
    into.put(bytes);
    return bytes.length;
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    int count = read(into, position);
    position += Math.max(0, count);
    return count;
  }

  @Override
  public int write(ByteBuffer from, long to) throws IOException {
    byte[] bytes = new byte[from.remaining()];
    from.get(bytes);
    disk.write(file(), (int) to, bytes);
    return bytes.length;
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    int count = write(from, position);
    position += count;
    return count;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public FileChannel position(long newPosition) {
    position = newPosition;
    return this;
  }

  @Override
  public long size() throws IOException {
    return disk.length(file());
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    disk.truncate(file(), (int) size);
    return this;
  }

  @Override
  public void force(boolean metadata) throws IOException {
    if (file == null) {
      disk.syncDirectory(path);
    } else {
      disk.sync(file);
    }
  }

  @Override
  protected void implCloseChannel() {}

  @Override
  public long read(ByteBuffer[] into, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long to, long count) {
    throw new UnsupportedOperationException();
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) {
    throw new UnsupportedOperationException();
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) {
    return new SimulatedLock(this, from, size, shared);
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) {
    return lock(from, size, shared);
  }

  /**
   * A file lock that is always granted and has no effect. That is enough, because only one test
   * uses each disk.
   */
  private static final class SimulatedLock extends FileLock {
    SimulatedLock(FileChannel channel, long position, long size, boolean shared) {
      super(channel, position, size, shared);
    }

    @Override
    public boolean isValid() {
      return true;
    }

    @Override
    public void release() {}
  }
}
