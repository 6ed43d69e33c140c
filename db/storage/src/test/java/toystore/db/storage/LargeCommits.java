package toystore.db.storage;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.SQLException;
import org.h2.mvstore.MVStore;

/** Makes H2 treat small transactions like large ones, so that tests need few rows. */
final class LargeCommits {
  private LargeCommits() {}

  /**
   * From now on, H2 writes a chunk whenever it has this many bytes of unsaved pages. Its own limit
   * is 9 to 19 MB, and no setting changes it.
   */
  static boolean beginAt(int bytes, Connection connection) throws SQLException {
    try {
      Field limit = MVStore.class.getDeclaredField("autoCommitMemory");
      limit.setAccessible(true);
      limit.setInt(WriterConnection.store(connection), bytes);
      return true;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("H2 keeps its limit elsewhere", e);
    }
  }
}
