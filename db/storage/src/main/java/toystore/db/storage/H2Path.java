package toystore.db.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.h2.store.fs.FilePathWrapper;

/**
 * Makes H2 open its file as an {@link H2Channel}. The class is public because H2 instantiates it by
 * reflection.
 */
public final class H2Path extends FilePathWrapper {
  /** The prefix of the path in a JDBC URL that makes H2 use this class. */
  static final String SCHEME = "recorded";

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    // Use an H2Channel only for the database file. H2 also opens temporary files and trace files,
    // which need no recovery.
    return mode.startsWith("rw") && name.endsWith(H2File.SUFFIX)
        ? H2Channel.open(Path.of(name.substring(SCHEME.length() + 1)))
        : super.open(mode);
  }
}
