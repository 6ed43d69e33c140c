package toystore.db.storage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

/**
 * Inserts many rows into one table with few statements. A JDBC batch is not enough: H2 runs one
 * statement for each row of a batch, and takes a snapshot and a savepoint for each statement.
 *
 * @param <R> the type of a row
 */
public final class BulkInsert<R> {
  /** Copies the values of rows into a statement. */
  @FunctionalInterface
  public interface Binder<R> {
    /**
     * Sets the parameters of one row.
     *
     * @param first the index of the parameter for the row's first column
     */
    void bind(PreparedStatement insert, int first, R row) throws SQLException;
  }

  static final int ROWS_PER_STATEMENT = 32;

  private final int columns;
  private final Binder<R> binder;

  /**
   * The statement that inserts {@link #ROWS_PER_STATEMENT} rows. Leftover rows are inserted singly
   * with {@link #oneRow}. This class uses only these two statements, because H2 caches parsed
   * statements by their text. Each other number of rows would need a different text, which H2 would
   * have to parse and cache too.
   */
  private final String manyRows;

  private final String oneRow;

  /**
   * Prepares the statements for a table.
   *
   * @param columns the names of the columns, separated by commas, in the order in which the binder
   *     sets them
   */
  public BulkInsert(String table, String columns, Binder<R> binder) {
    this.columns = columns.split(",", -1).length;
    this.binder = binder;
    String insert = "INSERT INTO " + table + "(" + columns + ") VALUES ";
    String row = "(" + String.join(",", Collections.nCopies(this.columns, "?")) + ")";
    this.oneRow = insert + row;
    this.manyRows = insert + String.join(",", Collections.nCopies(ROWS_PER_STATEMENT, row));
  }

  /**
   * Inserts the rows in their order.
   *
   * @throws SQLException if H2 refuses a row. The transaction may then contain some of the earlier
   *     rows
   */
  public void write(Connection transaction, List<R> rows) throws SQLException {
    int inFullStatements = rows.size() - rows.size() % ROWS_PER_STATEMENT;
    write(transaction, manyRows, ROWS_PER_STATEMENT, rows.subList(0, inFullStatements));
    write(transaction, oneRow, 1, rows.subList(inFullStatements, rows.size()));
  }

  private void write(Connection transaction, String sql, int rowsPerStatement, List<R> rows)
      throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    try (PreparedStatement insert = transaction.prepareStatement(sql)) {
      int bound = 0;
      for (R row : rows) {
        binder.bind(insert, 1 + bound * columns, row);
        if (++bound == rowsPerStatement) {
          insert.executeUpdate();
          bound = 0;
        }
      }
    }
  }
}
