package toystore.internal.stored.backup;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import toystore.internal.codec.Sha256;

/**
 * The file of a backup with the changes of products, oldest first. It is read and written in pages,
 * because automatic restocks make it grow with the sales.
 */
public final class ChangesFile implements Closeable {
  public static final String NAME = "product-changes.csv";
  static final int PAGE_ROWS = 1_000;

  /** Supplies the changes that follow a change number, or an empty list after the last change. */
  @FunctionalInterface
  public interface Pages<E extends Exception> {
    List<ProductChangeLine> after(long number) throws E;
  }

  private final BackupCsv.Reader<ProductChangeLine> rows;

  ChangesFile(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      this.rows = BackupCsv.CHANGES.read(in);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Writes the file, and returns its description for the manifest. */
  public static <E extends Exception> BackupManifest.Changes write(Path directory, Pages<E> pages)
      throws IOException, E {
    MessageDigest digest = Sha256.newDigest();
    long count = 0;
    try (OutputStream file = Files.newOutputStream(directory.resolve(NAME));
        var writer =
            BackupCsv.CHANGES.write(
                new BufferedOutputStream(new DigestOutputStream(file, digest)))) {
      for (var page = pages.after(-1);
          !page.isEmpty();
          page = pages.after(page.get(page.size() - 1).number())) {
        writer.writeAll(page);
        count += page.size();
      }
    }
    return new BackupManifest.Changes(NAME, count, BackupFiles.hex(digest));
  }

  /** Returns the next page of changes, or an empty list at the end of the file. */
  public List<ProductChangeLine> nextPage() throws IOException {
    List<ProductChangeLine> page = new ArrayList<>();
    while (page.size() < PAGE_ROWS && rows.hasNext()) {
      page.add(rows.next());
    }
    return page;
  }

  /** Reads the rest of the file, and throws if a line is not a valid change. */
  public void check() throws IOException {
    while (rows.hasNext()) {
      rows.next();
    }
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
