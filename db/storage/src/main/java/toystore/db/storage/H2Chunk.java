package toystore.db.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.db.log.files.UninterruptibleFile;

/**
 * The parts of H2's file format that the recovery from a crash needs.
 *
 * <p>The first two blocks of the file contain the file header. All other data are in chunks. H2
 * writes a new chunk for each commit, and always writes it into unused space of the file. The chunk
 * with the highest version is the current state of the database. A chunk begins at the start of a
 * block with text such as {@code chunk:3,block:2,len:1,...,version:3,...}.
 */
final class H2Chunk {
  static final int BLOCK_BYTES = 4096;
  static final int HEADER_BLOCKS = 2;
  private static final int MAX_TEXT_BYTES = 1024;
  private static final Pattern VERSION =
      Pattern.compile("chunk:[^\n]*?,version:([0-9a-f]{1,15})[,\n ]");

  private H2Chunk() {}

  /**
   * The version of a chunk and its position in the file.
   *
   * @param version the version of the chunk
   * @param position the byte offset at which the chunk begins, or {@link #UNKNOWN}
   */
  record ChunkLocation(long version, long position) {
    static final long UNKNOWN = 0;
  }

  /**
   * Returns the version of the chunk that begins at the buffer's position, or -1 if no chunk begins
   * there.
   */
  static long version(ByteBuffer bytes) {
    byte[] start = new byte[Math.min(MAX_TEXT_BYTES, bytes.remaining())];
    bytes.get(bytes.position(), start);
    Matcher matcher = VERSION.matcher(new String(start, US_ASCII));
    return matcher.lookingAt() ? Long.parseLong(matcher.group(1), 16) : -1;
  }

  /**
   * Reads {@code length} bytes at a position of the file. Returns fewer bytes if the file ends
   * earlier.
   */
  static ByteBuffer read(UninterruptibleFile file, long position, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    int count = 0;
    while (bytes.hasRemaining() && count >= 0) {
      count = file.read(bytes, position + bytes.position());
    }
    return bytes.flip();
  }
}
