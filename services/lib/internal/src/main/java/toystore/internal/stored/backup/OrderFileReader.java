package toystore.internal.stored.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.order.LoggedOrder;

/** Reads the orders of a backup one after the other, from all files with orders. */
public final class OrderFileReader implements Closeable {
  private final Path directory;
  private final Iterator<BackupManifest.OrderFile> files;
  private BackupCsv.Reader<LoggedOrder> rows = BackupCsv.Reader.empty();
  private Path file;

  public OrderFileReader(Path directory, Iterable<BackupManifest.OrderFile> files) {
    this.directory = directory;
    this.files = files.iterator();
    this.file = directory;
  }

  /**
   * Returns the next order, or null after the last one.
   *
   * @throws IOException if a file is missing or damaged; the message names the file
   */
  public @Nullable LoggedOrder next() throws IOException {
    try {
      while (!rows.hasNext()) {
        if (!files.hasNext()) {
          return null;
        }
        rows.close();
        file = directory.resolve(files.next().name());
        rows = open(file);
      }
      return rows.next();
    } catch (IOException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static BackupCsv.Reader<LoggedOrder> open(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return BackupCsv.ORDERS.read(new GZIPInputStream(in, 1 << 16));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
