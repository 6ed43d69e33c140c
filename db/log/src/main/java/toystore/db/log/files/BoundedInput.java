package toystore.db.log.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a small file completely into memory, and refuses a file that is too large. It counts the
 * bytes while it reads them instead of asking for the file's size, because a pipe or a device has
 * no size.
 *
 * @param kind describes the file in the error message, for example "a product file"
 */
public record BoundedInput(String kind, int maxMebibytes) {
  /**
   * The reader for <i>notes</i>, which are the small state files that the store writes itself. The
   * largest such file is a list of access tokens.
   */
  public static final BoundedInput NOTE = new BoundedInput("a note of the store", 32);

  /**
   * Reads a stream to its end.
   *
   * @throws FileSystemException if the stream is too long; the exception's message states the limit
   */
  public byte[] bytes(InputStream in, String fileName) throws IOException {
    byte[] bytes = in.readNBytes(maxMebibytes << 20);
    if (in.read() >= 0) {
      throw new FileSystemException(
          fileName, null, kind + " can have at most " + maxMebibytes + " MiB");
    }
    return bytes;
  }

  public byte[] bytes(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return bytes(in, file.toString());
    }
  }

  /** Reads a file that must be in UTF-8. */
  public String text(Path file) throws IOException {
    return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes(file))).toString();
  }
}
