package toystore.db.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static toystore.db.storage.BulkInsert.ROWS_PER_STATEMENT;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BulkInsertTest {
  private record Row(int number, String name) {}

  private static final BulkInsert<Row> INSERT =
      new BulkInsert<>(
          "items",
          "name, number",
          (insert, first, row) -> {
            insert.setString(first, row.name());
            insert.setInt(first + 1, row.number());
          });

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      ints = {0, 1, ROWS_PER_STATEMENT - 1, ROWS_PER_STATEMENT, 2 * ROWS_PER_STATEMENT + 3})
  @DisplayName("Each row is inserted once, whether or not the rows fill whole statements")
  void insertsEachRowOnce(int count) throws SQLException {
    try (Connection connection = open()) {
      INSERT.write(connection, rows(count));

      assertThat(read(connection)).isEqualTo(rows(count));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, ROWS_PER_STATEMENT})
  @DisplayName("A duplicate key fails, in a statement with many rows and in the remaining rows")
  void refusesADuplicate(int position) throws SQLException {
    List<Row> rows = new ArrayList<>(rows(ROWS_PER_STATEMENT));
    rows.add(position, rows.getFirst());
    try (Connection connection = open()) {
      assertThatThrownBy(() -> INSERT.write(connection, rows))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("primary key violation");
    }
  }

  private static List<Row> rows(int count) {
    return IntStream.range(0, count).mapToObj(i -> new Row(i, "item " + i)).toList();
  }

  private Connection open() throws SQLException {
    Connection connection = DriverManager.getConnection("jdbc:h2:" + directory.resolve("items"));
    try (Statement create = connection.createStatement()) {
      create.execute("CREATE TABLE items(number INT PRIMARY KEY, name VARCHAR NOT NULL)");
    }
    return connection;
  }

  private static List<Row> read(Connection connection) throws SQLException {
    List<Row> found = new ArrayList<>();
    try (Statement select = connection.createStatement();
        ResultSet rows = select.executeQuery("SELECT number, name FROM items ORDER BY number")) {
      while (rows.next()) {
        found.add(new Row(rows.getInt(1), rows.getString(2)));
      }
    }
    return found;
  }
}
