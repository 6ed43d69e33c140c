package toystore.db.storage;

import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * Lets H2 open a file whose path contains a semicolon. In a JDBC URL of H2, the path ends at the
 * first semicolon. The URL therefore contains another character, which this class replaces when H2
 * opens the file. The class is public because H2 creates instances of this class.
 */
public final class SemicolonPath extends FilePathWrapper {
  private static final String SCHEME = "semicolon";

  /**
   * The character that replaces each semicolon in the URL. It is a control character that cannot be
   * typed and has no special meaning for H2.
   */
  private static final char PLACEHOLDER = '\u001f';

  /**
   * Encodes a path for use in a JDBC URL. The argument already begins with the prefix that selects
   * H2's file system implementation. It is returned unchanged if it contains no semicolon.
   */
  static String inUrl(String typeAndPath) {
    if (typeAndPath.indexOf(';') < 0) {
      return typeAndPath;
    }
    FilePath.register(new SemicolonPath());
    return SCHEME + ":" + typeAndPath.replace(';', PLACEHOLDER);
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  @Override
  protected FilePath unwrap(String name) {
    return super.unwrap(name.replace(PLACEHOLDER, ';'));
  }
}
