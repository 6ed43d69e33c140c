package toystore.db.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/** Runs single statements. The SQL has a question mark for each parameter. */
public final class Sql {
  /** Converts a whole result set, or its current row, to a value. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(ResultSet rows) throws SQLException;
  }

  private Sql() {}

  /** Runs a statement, and returns the number of changed rows. */
  public static int update(Connection transaction, String sql, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(sql)) {
      bind(statement, parameters);
      return statement.executeUpdate();
    }
  }

  /**
   * Runs a statement once for each value, in one batch. The statement must have exactly one
   * parameter.
   */
  public static void updateEach(Connection transaction, String sql, Iterable<?> values)
      throws SQLException {
    try (PreparedStatement statement = transaction.prepareStatement(sql)) {
      for (Object value : values) {
        statement.setObject(1, value);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  /**
   * Runs a query, and calls the reader once with the whole result set. The cursor is before the
   * first row.
   */
  public static <T> T query(
      Connection connection, String sql, Reader<T> result, Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, parameters);
      try (ResultSet rows = statement.executeQuery()) {
        return result.read(rows);
      }
    }
  }

  /**
   * Runs a query like {@link #query}, but H2 fetches each row only when the reader asks for it.
   * This works only if an index provides the rows in the order of the query. Otherwise H2 still
   * loads the whole result into memory first.
   */
  public static <T> T queryLazily(
      Connection connection, String sql, Reader<T> result, Object... parameters)
      throws SQLException {
    // Set the option directly on H2's session. The equivalent SQL statement SET would make every
    // connection parse its cached statements again.
    var session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
    session.setLazyQueryExecution(true);
    try {
      return query(connection, sql, result, parameters);
    } finally {
      session.setLazyQueryExecution(false);
    }
  }

  /** Runs a query, calls the reader for each row, and returns the reader's results. */
  public static <T> List<T> list(
      Connection connection, String sql, Reader<T> row, Object... parameters) throws SQLException {
    Reader<List<T>> all =
        rows -> {
          List<T> found = new ArrayList<>();
          while (rows.next()) {
            found.add(row.read(rows));
          }
          return found;
        };
    return query(connection, sql, all, parameters);
  }

  private static void bind(PreparedStatement statement, @Nullable Object... parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      statement.setObject(i + 1, parameters[i]);
    }
  }
}
