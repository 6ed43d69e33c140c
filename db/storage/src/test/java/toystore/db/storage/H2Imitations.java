package toystore.db.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import org.h2.mvstore.DataUtils;

/** Rows whose text looks like the headers and footers in an H2 file. */
final class H2Imitations {
  private static final int ROWS = 12;

  private H2Imitations() {}

  /** Replaces one row by an imitation that fills some blocks of the file. */
  static int store(Connection connection, Random random) throws SQLException {
    long near = Math.max(1, WriterConnection.store(connection).getCurrentVersion() - 5);
    long id = near + random.nextInt(12);
    long version = random.nextBoolean() ? id : 0xfffffff;
    String unit =
        switch (random.nextInt(5)) {
          case 0 -> "chunk:".repeat(18) + ",version:%x,".formatted(version);
          case 1 -> line("H:2,block:2,chunk:%x,clean:1,format:3,version:%x".formatted(id, version));
          case 2 -> line("chunk:%x,len:1,root:%x,version:%x".formatted(id, id << 38, version));
          default -> line("chunk:%x,len:1,version:%x".formatted(id, version));
        };
    try (PreparedStatement merge =
        connection.prepareStatement("MERGE INTO imitations VALUES (?1, ?2, REPEAT(?2, 100))")) {
      merge.setInt(1, random.nextInt(ROWS));
      merge.setString(2, unit);
      return merge.executeUpdate();
    }
  }

  /**
   * A line with the right checksum and the length of a footer. H2 ignores the spaces around it, so
   * about half of all offsets in a row of such lines begin a valid header and a valid footer.
   */
  private static String line(String text) {
    int checksum = DataUtils.getFletcher32(text.getBytes(US_ASCII), 0, text.length());
    return "%128s".formatted(text + ",fletcher:" + Integer.toHexString(checksum) + "\n");
  }

  /** The number of rows that no longer have the text that was stored. */
  static long changedRows(Connection connection) throws SQLException {
    return Database.queryNumber(
        connection, "SELECT COUNT(*) FROM imitations WHERE text <> REPEAT(unit, 100)");
  }

  static void createTable(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE IF NOT EXISTS imitations(id INT PRIMARY KEY, unit VARCHAR, text VARCHAR)");
    }
  }
}
