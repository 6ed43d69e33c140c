package toystore.db.log.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Reads files from the disk, and not from the page cache of the operating system. */
public final class UncachedReader {
  private static final int CHUNK_BYTES = 256 << 10;

  /**
   * The open option for direct I/O, which bypasses the page cache, or null if this JDK lacks the
   * option.
   */
  private static final @Nullable OpenOption DIRECT = findDirect();

  private UncachedReader() {}

  /**
   * Looks up the option {@code DIRECT} by reflection, because javac warns about each direct use of
   * the class {@code ExtendedOpenOption}.
   */
  private static @Nullable OpenOption findDirect() {
    try {
      for (Object option :
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants()) {
        if (option.toString().equals("DIRECT")) {
          return (OpenOption) option;
        }
      }
      return null;
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /**
   * Reads a whole file with direct I/O. Falls back to an ordinary read through the page cache if
   * the JDK or the file system does not support direct I/O.
   */
  public static byte[] read(Path file) throws IOException {
    if (DIRECT == null) {
      return Files.readAllBytes(file);
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, DIRECT)) {
      return read(channel, Math.toIntExact(Files.getFileStore(file).getBlockSize()));
    } catch (UnsupportedOperationException | FileSystemException e) {
      return Files.readAllBytes(file);
    }
  }

  private static byte[] read(FileChannel channel, int blockBytes) throws IOException {
    byte[] content = new byte[Math.toIntExact(channel.size())];
    // Direct I/O requires that the file position, the length and the memory address of each read
    // are multiples of the block size.
    int chunkBytes = Math.ceilDiv(CHUNK_BYTES, blockBytes) * blockBytes;
    ByteBuffer chunk = ByteBuffer.allocateDirect(chunkBytes + blockBytes).alignedSlice(blockBytes);
    int done = 0;
    while (done < content.length) {
      chunk.clear();
      int count = channel.read(chunk, done);
      if (count <= 0) {
        throw new IOException("the file has become shorter");
      }
      int used = Math.min(count, content.length - done);
      chunk.get(0, content, done, used);
      done += used;
    }
    return content;
  }
}
