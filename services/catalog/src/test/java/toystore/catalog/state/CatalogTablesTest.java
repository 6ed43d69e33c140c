package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.Database;
import toystore.db.storage.Migrations;

class CatalogTablesTest {
  /** H2 generates the names of primary keys and checks, so these names are left out. */
  private static final String SCHEMA =
      """
      SELECT CONCAT_WS(' ', table_name, ordinal_position, column_name, data_type,
                       character_maximum_length, column_default, is_nullable)
        FROM information_schema.columns WHERE table_schema = 'PUBLIC'
      UNION ALL
      SELECT CONCAT_WS(' ', table_name, 'index', ordinal_position, column_name, is_unique)
        FROM information_schema.index_columns WHERE table_schema = 'PUBLIC'
      UNION ALL
      SELECT CONCAT_WS(' ', table_name, constraint_type)
        FROM information_schema.table_constraints WHERE table_schema = 'PUBLIC'
      ORDER BY 1
      """;

  @TempDir private Path directory = Path.of("");

  @Test
  @DisplayName("A new file has the same schema as a file on which only the numbered scripts ran")
  void newFileScriptChangesNoSchema() {
    Migrations numbered = new Migrations(CatalogTables.class, CatalogTables.MIGRATIONS.scripts());

    assertThat(schema("new", CatalogTables.MIGRATIONS))
        .contains("OPEN_HOLDS 7 ORDER_ID UUID YES")
        .isEqualTo(schema("migrated", numbered));
  }

  private List<String> schema(String file, Migrations migrations) {
    try (Database database =
        Database.open(
            directory.resolve(file),
            migrations,
            new Database.Sizes(1024, 2),
            e -> {
              throw new AssertionError("the file cannot be written", e);
            })) {
      return database.read(CatalogTablesTest::schema);
    }
  }

  private static List<String> schema(Connection connection) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(SCHEMA)) {
      while (rows.next()) {
        lines.add(rows.getString(1));
      }
    }
    return lines;
  }
}
