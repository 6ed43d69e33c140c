package toystore.internal.stored.backup;

import java.io.IOException;
import java.io.InputStream;

/**
 * An input stream that limits the length of each line, so that one huge line cannot exhaust the
 * reader's memory. The total length is not limited.
 */
final class BoundedLines extends InputStream {
  /**
   * The maximum length of a line, in MiB. The longest valid line is a journal record from a Raft
   * log entry of 8 MiB. The limit is higher than that, because the record takes more space as JSON.
   */
  private static final int MAX_MEBIBYTES = 32;

  private final InputStream in;
  private int lineBytes;

  BoundedLines(InputStream in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = in.read(bytes, offset, length);
    for (int i = offset; i < offset + count; i++) {
      lineBytes = bytes[i] == '\n' ? 0 : lineBytes + 1;
      if (lineBytes > (MAX_MEBIBYTES << 20)) {
        throw new IOException("a line can have at most " + MAX_MEBIBYTES + " MiB");
      }
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
