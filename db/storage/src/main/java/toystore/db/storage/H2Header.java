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
 * The header of an H2 file. It is a list of named fields, and points to the {@linkplain H2Chunk
 * chunk} (the stored commit) from which H2 begins to read. Each of the first two blocks of the file
 * contains a copy of the header.
 */
final class H2Header {
  static final int BYTES = H2Chunk.HEADER_BLOCKS * H2Chunk.BLOCK_BYTES;

  /**
   * The header field that says that the file was closed normally, and that the header points to the
   * newest chunk.
   */
  static final String CLEAN = "clean";

  /**
   * A header field that the store adds in order to detect writes by other programs. Whenever the
   * store writes the header, it copies the field {@code version} into this field. H2 leaves this
   * field unchanged, so the two fields differ after H2 has written a later version.
   */
  private static final String STORE_VERSION = "toystore";

  private static final String CHECKSUM = ",fletcher:";

  private H2Header() {}

  /**
   * Returns the bytes of a new header, with both copies. The new header points to the chunk at
   * {@code position} and marks the file as closed normally. So H2 opens the file at that chunk, and
   * does not search for a later chunk.
   *
   * @param position where the chunk begins in the file
   * @throws DamagedFileException if the file has no header, or if no chunk begins at this position
   */
  static ByteBuffer pointingTo(UninterruptibleFile file, long position) throws IOException {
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
    header.put(STORE_VERSION, named.get("version"));
    StringBuilder text = DataUtils.appendMap(new StringBuilder(), header);
    byte[] content = text.toString().getBytes(ISO_8859_1);
    int checksum = DataUtils.getFletcher32(content, 0, content.length);
    text.append(CHECKSUM).append(Integer.toHexString(checksum)).append('\n');
    byte[] copy = text.toString().getBytes(ISO_8859_1);
    return ByteBuffer.allocate(BYTES).put(copy).position(H2Chunk.BLOCK_BYTES).put(copy).rewind();
  }

  /**
   * Returns the time at which H2 created the file. This time serves as an id, which distinguishes
   * the file from another file that has replaced it at the same path.
   */
  static long fileId(UninterruptibleFile file) throws IOException {
    return DataUtils.readHexLong(read(file), "created", 0);
  }

  /**
   * Returns whether another program has committed to the file and then closed it.
   *
   * <p>The store never lets H2 close a file normally. Instead, the store sets the header field
   * {@link #CLEAN} itself, and at the same time copies the field {@code version} into {@link
   * #STORE_VERSION}. So if the header is marked as clean but these two versions differ, another
   * program must have written the header.
   */
  static boolean showsOtherWriter(Path path) {
    try (UninterruptibleFile file = UninterruptibleFile.open(path, StandardOpenOption.READ)) {
      Map<String, String> header = read(file);
      String named = header.get(STORE_VERSION);
      return header.containsKey(CLEAN) && named != null && !named.equals(header.get("version"));
    } catch (IOException | DamagedFileException _) {
      // Either the file is new, or the caller's attempt to open it will report the failure.
      return false;
    }
  }

  /** Returns the fields of the first copy of the header that has a correct checksum. */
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
