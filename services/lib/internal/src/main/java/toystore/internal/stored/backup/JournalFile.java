package toystore.internal.stored.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.internal.stored.journal.JournalChain;
import toystore.internal.stored.journal.JournalRecord;

/** Reads and checks the whole journal of a backup. */
public final class JournalFile implements Closeable {
  private final Path file;
  private final BackupManifest.Journal stated;
  private final JournalFileReader lines;
  private final JournalChain chain = new JournalChain();

  /** Checks the SHA-256 hashes of the journal's files, and opens them for reading. */
  public JournalFile(Path directory, BackupManifest.Journal stated) throws IOException {
    this.file = directory.resolve(stated.name());
    this.stated = stated;
    for (BackupManifest.OrderFile part : stated.files()) {
      if (!BackupFiles.hasHash(directory.resolve(part.name()), part.sha256())) {
        throw new IOException(directory.resolve(part.name()) + " was changed or deleted");
      }
    }
    this.lines = new JournalFileReader(directory, stated.files());
  }

  /**
   * Returns the next page of records, or an empty list at the end of the journal.
   *
   * @throws IOException if a record is damaged or missing
   */
  public List<JournalRecord> nextPage() throws IOException {
    List<JournalRecord> page = new ArrayList<>();
    for (long bytes = 0; bytes < ByteBudget.BYTES; bytes += page.get(page.size() - 1).bytes()) {
      JournalRecord record = lines.next();
      if (record == null) {
        if (chain.next() != stated.count() || !chain.hash().equals(stated.hash())) {
          throw new IOException(file + " does not end as the manifest states");
        }
        break;
      }
      page.add(record);
      chain.add(record);
    }
    return page;
  }

  /** Reads and checks the rest of the journal, and passes each record to {@code reader}. */
  public void forEach(Consumer<JournalRecord> reader) throws IOException {
    for (List<JournalRecord> page = nextPage(); !page.isEmpty(); page = nextPage()) {
      page.forEach(reader);
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
