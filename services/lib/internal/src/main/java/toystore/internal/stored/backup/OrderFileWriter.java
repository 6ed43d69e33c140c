package toystore.internal.stored.backup;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.order.LoggedOrder;

/** Writes consecutive orders to a compressed CSV file of a backup. */
public final class OrderFileWriter implements Closeable {
  private final String name;
  private final long first;
  private final FileOutputStream file;
  private final DigestOutputStream hashed;
  private final FastGzip compressed;
  private final BackupCsv.Writer<LoggedOrder> rows;
  private long count;

  /**
   * A gzip stream with the fastest compression level. The higher levels take several times as long,
   * and save less than a tenth of the space.
   */
  public static final class FastGzip extends GZIPOutputStream {
    public FastGzip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /**
   * Creates a file.
   *
   * @param first the number of the first order in the file
   */
  public OrderFileWriter(Path directory, long first) throws IOException {
    this.name = name(first);
    this.first = first;
    this.file = new FileOutputStream(directory.resolve(name).toFile());
    this.hashed = new DigestOutputStream(file, Sha256.newDigest());
    try {
      this.compressed = new FastGzip(hashed);
      this.rows = BackupCsv.ORDERS.write(compressed);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  /**
   * Returns the name of the file that begins with this order. The number is padded to twelve
   * digits, so that sorting the files by name sorts them by order number.
   */
  static String name(long first) {
    String digits = Long.toString(first);
    return "orders-" + "0".repeat(Math.max(0, 12 - digits.length())) + digits + ".csv.gz";
  }

  /** Returns the number of orders that were written. */
  public long count() {
    return count;
  }

  public void write(LoggedOrder order) throws IOException {
    rows.write(order);
    count++;
  }

  /** Syncs and closes the file, and returns its description for the manifest. */
  public BackupManifest.OrderFile finish() throws IOException {
    rows.flush();
    compressed.finish();
    file.getFD().sync();
    close();
    return new BackupManifest.OrderFile(
        name, first, count, BackupFiles.hex(hashed.getMessageDigest()));
  }

  @Override
  public void close() throws IOException {
    // Close the file even if the last write fails because the disk is full. An open file would keep
    // its disk space after it is deleted.
    try (file) {
      rows.close();
    }
  }
}
