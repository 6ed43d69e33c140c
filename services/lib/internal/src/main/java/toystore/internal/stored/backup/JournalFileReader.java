package toystore.internal.stored.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.stored.journal.JournalRecord;

/** Reads the records of consecutive files of a backup. The caller checks their running hashes. */
public final class JournalFileReader implements Closeable {
  private final Path directory;
  private final Iterator<BackupManifest.OrderFile> files;
  private BufferedReader lines = new BufferedReader(Reader.nullReader());

  public JournalFileReader(Path directory, List<BackupManifest.OrderFile> files) {
    this.directory = directory;
    this.files = files.iterator();
  }

  /** Returns the next record, or null after the last one. */
  public @Nullable JournalRecord next() throws IOException {
    String line = lines.readLine();
    while (line == null && files.hasNext()) {
      lines.close();
      lines = lines(directory.resolve(files.next().name()));
      line = lines.readLine();
    }
    return line == null ? null : JournalRecord.fromJson(line);
  }

  /** Opens a gzip-compressed text file. */
  public static BufferedReader lines(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return new BufferedReader(
          new InputStreamReader(new BoundedLines(new GZIPInputStream(in, 1 << 14)), UTF_8));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
