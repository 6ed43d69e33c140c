package toystore.db.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** The schemas that the tests of this package use, and statements that change them. */
final class TestSchemas {
  /** A table of numbered rows, and the table of log positions. */
  static final Migrations ENTRIES = of("entries.sql");

  /** The next version of {@link #ENTRIES}, in which each row also has a note. */
  static final Migrations ENTRIES_WITH_NOTE = of("entries.sql", "entries-note.sql");

  static final Database.Sizes SMALL = new Database.Sizes(1_024, 2);

  private TestSchemas() {}

  static Migrations of(String... scripts) {
    return new Migrations(TestSchemas.class, List.of(scripts));
  }

  static boolean execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  /** Executes the statement in a transaction of its own. */
  static void execute(Database database, String sql) {
    database.write(connection -> execute(connection, sql)).join();
  }
}
