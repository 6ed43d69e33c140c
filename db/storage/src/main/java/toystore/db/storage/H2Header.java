package toystore.db.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.h2.mvstore.DataUtils;
import toystore.db.log.files.UninterruptibleFile;

/**
 * The header of an H2 file, which names the chunk from which H2 begins to read. The first two
 * blocks of the file contain one copy each.
 */
final class H2Header {
  static final int BYTES = H2Chunk.HEADER_BLOCKS * H2Chunk.BLOCK_BYTES;

  /**
   * This entry says that the file was closed normally, and that the header names the last chunk.
   */
  static final String CLEAN = "clean";

  /**
   * The store copies the entry {@code version} into this entry whenever it writes the header. H2
   * keeps the copy unchanged, so the two differ after H2 has written a later version.
   */
  private static final String NAMED = "toystore";

  private static final String CHECKSUM = ",fletcher:";

  private H2Header() {}

  /**
   * Returns both copies of a header with which H2 opens a chunk, and looks for no later one.
   *
   * @param position where the chunk begins in the file
   * @throws DamagedFileException if the file has no header, or if no chunk begins at this position
   */
  static ByteBuffer naming(UninterruptibleFile file, long position) throws IOException {
    HashMap<String, String> header = new HashMap<>(read(file));
    ByteBuffer chunk = H2Chunk.read(file, position, H2Chunk.BLOCK_BYTES);
    if (H2Chunk.version(chunk) < 0) {
      throw new DamagedFileException("no chunk begins at " + position);
    }
    Map<String, String> named = DataUtils.parseMap(line(chunk));
    header.put(CLEAN, "1");
    header.put("block", Long.toHexString(position / H2Chunk.BLOCK_BYTES));
    header.put("chunk", named.get("chunk"));
    header.put("version", named.get("version"));
    header.put(NAMED, named.get("version"));
    StringBuilder text = DataUtils.appendMap(new StringBuilder(), header);
    byte[] content = text.toString().getBytes(ISO_8859_1);
    int checksum = DataUtils.getFletcher32(content, 0, content.length);
    text.append(CHECKSUM).append(Integer.toHexString(checksum)).append('\n');
    byte[] copy = text.toString().getBytes(ISO_8859_1);
    return ByteBuffer.allocate(BYTES).put(copy).position(H2Chunk.BLOCK_BYTES).put(copy).rewind();
  }

  /**
   * A number that distinguishes an H2 file from a file that replaced it: the time at which H2
   * created the file.
   */
  static long fileId(UninterruptibleFile file) throws IOException {
    return DataUtils.readHexLong(read(file), "created", 0);
  }

  /**
   * Whether another program has committed to the file and closed it. The store never lets H2 close
   * a file, so only such a program marks a version as clean that the store has not named.
   */
  static boolean showsOtherWriter(Path path) {
    try (UninterruptibleFile file = UninterruptibleFile.open(path, StandardOpenOption.READ)) {
      Map<String, String> header = read(file);
      String named = header.get(NAMED);
      return header.containsKey(CLEAN) && named != null && !named.equals(header.get("version"));
    } catch (IOException | DamagedFileException _) {
      // The file is new, or its opening reports the failure.
      return false;
    }
  }

  /** Reads the first copy with the right checksum. */
  static Map<String, String> read(UninterruptibleFile file) throws IOException {
    for (int block = 0; block < H2Chunk.HEADER_BLOCKS; block++) {
      ByteBuffer bytes =
          H2Chunk.read(file, (long) block * H2Chunk.BLOCK_BYTES, H2Chunk.BLOCK_BYTES);
      String text = line(bytes);
      int end = text.lastIndexOf(CHECKSUM);
      if (end > 0) {
        byte[] content = text.substring(0, end).getBytes(ISO_8859_1);
        String checksum = Integer.toHexString(DataUtils.getFletcher32(content, 0, content.length));
        if (text.substring(end + CHECKSUM.length()).equals(checksum)) {
          return DataUtils.parseMap(text.substring(0, end));
        }
      }
    }
    throw new DamagedFileException("the file has no intact header");
  }

  private static String line(ByteBuffer bytes) {
    String text = ISO_8859_1.decode(bytes.duplicate()).toString();
    return text.substring(0, Math.max(0, text.indexOf('\n'))).trim();
  }
}
