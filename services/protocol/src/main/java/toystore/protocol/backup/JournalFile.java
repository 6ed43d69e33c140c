package toystore.protocol.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import toystore.protocol.checkout.ByteBudget;
import toystore.protocol.journal.JournalChain;
import toystore.protocol.journal.JournalRecord;

/** The file of a backup with the journal: one record on each line, as JSON, compressed by gzip. */
public final class JournalFile implements Closeable {
  private static final String NAME = "journal.jsonl.gz";

  /** Returns the records from a number on, at least one. */
  @FunctionalInterface
  public interface Pages {
    List<JournalRecord> from(long number) throws IOException, InterruptedException;
  }

  private final Path file;
  private final BackupManifest.Journal stated;
  private final BufferedReader lines;
  private final JournalChain chain = new JournalChain();

  /** Opens the file for reading. */
  public JournalFile(Path directory, BackupManifest.Journal stated) throws IOException {
    this.file = directory.resolve(stated.name());
    this.stated = stated;
    if (!BackupFiles.hasHash(file, stated.sha256())) {
      throw new IOException(file + " was changed or deleted");
    }
    this.lines = open(file);
  }

  private static BufferedReader open(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return new BufferedReader(new InputStreamReader(new GZIPInputStream(in, 1 << 16), UTF_8));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Reads only the first record. */
  public static JournalRecord first(Path directory, BackupManifest.Journal stated)
      throws IOException {
    try (BufferedReader lines = open(directory.resolve(stated.name()))) {
      return JournalRecord.fromJson(String.valueOf(lines.readLine()));
    }
  }

  /**
   * Writes the first records of a journal, and returns the description for the manifest.
   *
   * @param chain an empty chain, which receives the records
   */
  public static BackupManifest.Journal write(
      Path directory, long count, Pages pages, JournalChain chain)
      throws IOException, InterruptedException {
    MessageDigest digest = BackupFiles.sha256();
    try (OutputStream file = Files.newOutputStream(directory.resolve(NAME));
        OutputStream out =
            new BufferedOutputStream(
                new OrderFileWriter.FastGzip(new DigestOutputStream(file, digest)))) {
      while (chain.next() < count) {
        for (JournalRecord record : pages.from(chain.next())) {
          if (chain.next() < count) {
            chain.add(record);
            out.write(record.toJson());
            out.write('\n');
          }
        }
      }
    }
    return new BackupManifest.Journal(NAME, count, chain.hash(), BackupFiles.hex(digest));
  }

  /**
   * Returns the next records, or none after the last one.
   *
   * @throws IOException if a record is damaged or missing
   */
  public List<JournalRecord> nextPage() throws IOException {
    List<JournalRecord> page = new ArrayList<>();
    for (long bytes = 0; bytes < ByteBudget.BYTES; bytes += page.get(page.size() - 1).bytes()) {
      String line = lines.readLine();
      if (line == null) {
        if (chain.next() != stated.count() || !chain.hash().equals(stated.hash())) {
          throw new IOException(file + " does not end as the manifest states");
        }
        break;
      }
      page.add(JournalRecord.fromJson(line));
      chain.add(page.get(page.size() - 1));
    }
    return page;
  }

  /** Reads and checks the rest of the file, and passes on each record. */
  public void forEach(Consumer<JournalRecord> reader) throws IOException {
    for (List<JournalRecord> page = nextPage(); !page.isEmpty(); page = nextPage()) {
      page.forEach(reader);
    }
  }

  /** Reads and checks the rest of the file, and returns the units in all records. */
  public Map<String, JournalChain.Units> units() throws IOException {
    while (!nextPage().isEmpty()) {
      // Reading adds up the units.
    }
    return chain.units();
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
