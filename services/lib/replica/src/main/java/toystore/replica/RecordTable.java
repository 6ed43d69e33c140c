package toystore.replica;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.storage.BulkInsert;
import toystore.db.storage.Sql;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RecordShape;
import toystore.protocol.api.Coded;

/**
 * Reads and writes Java records as the rows of a table. Each field is stored in the column that has
 * the field's name in snake case. The fields of a nested record become columns of the same table. A
 * nested record that may be null is an exception: it must be a {@link CborRecord}, and is stored in
 * one binary column. A {@link Coded} enum is stored as its number.
 *
 * @param <R> the type of a row
 */
public final class RecordTable<R extends Record> {
  private final String table;
  private final Class<R> type;
  private final Map<String, String> renamed;
  private final Set<String> binary;
  private final String select;
  private final String merge;
  private final BulkInsert<R> insert;

  public RecordTable(String table, Class<R> type) {
    this(table, type, Map.of(), Set.of());
  }

  private RecordTable(
      String table, Class<R> type, Map<String, String> renamed, Set<String> binary) {
    this.table = table;
    this.type = type;
    this.renamed = renamed;
    this.binary = binary;
    List<String> names = columns(type).map(name -> renamed.getOrDefault(name, name)).toList();
    String columns = String.join(", ", names);
    this.select = "SELECT " + columns + " FROM " + table + " ";
    this.merge =
        "MERGE INTO "
            + table
            + "("
            + columns
            + ") VALUES (?"
            + ", ?".repeat(names.size() - 1)
            + ")";
    this.insert = new BulkInsert<>(table, columns, this::bind);
  }

  /**
   * Returns a copy of this mapping that uses other column names for some fields, for example
   * because their default names are reserved words in SQL.
   */
  public RecordTable<R> withColumns(Map<String, String> columnByField) {
    return new RecordTable<>(table, type, Map.copyOf(columnByField), binary);
  }

  /**
   * Returns a copy of this mapping in which the given fields are hex strings in the record, but are
   * stored as bytes in the table.
   */
  public RecordTable<R> withBinary(String... fields) {
    return new RecordTable<>(table, type, renamed, Set.of(fields));
  }

  /** Inserts rows whose primary keys are not in the table yet. */
  public void insert(Connection transaction, List<R> rows) throws SQLException {
    insert.write(transaction, rows);
  }

  /** Inserts rows, or replaces the rows with the same primary keys. */
  public void merge(Connection transaction, Collection<R> rows) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    try (PreparedStatement statement = transaction.prepareStatement(merge)) {
      for (R row : rows) {
        bind(statement, 1, row);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  /**
   * Reads rows.
   *
   * @param clauses the SQL after the name of the table, with a question mark for each parameter
   */
  public List<R> select(Connection connection, String clauses, Object... parameters)
      throws SQLException {
    return Sql.list(
        connection,
        select + clauses,
        row -> type.cast(new RowReader(row).record(type)),
        parameters);
  }

  /**
   * Returns the row that matches the clauses, or null if no row matches. The clauses are as for
   * {@link #select}, and must match at most one row.
   */
  public @Nullable R find(Connection connection, String clauses, Object... parameters)
      throws SQLException {
    List<R> found = select(connection, clauses, parameters);
    return found.isEmpty() ? null : found.getFirst();
  }

  private static Stream<String> columns(Class<?> record) {
    return RecordShape.of(record).fields().stream()
        .flatMap(field ->
            field.type() instanceof Class<?> nested && nested.isRecord() && !field.nullable()
                ? columns(nested)
                : Stream.of(field.column()));
  }

  /**
   * Binds the fields of a record to consecutive parameters, beginning at {@code first}. Returns the
   * index of the next unbound parameter.
   */
  private int bind(PreparedStatement statement, int first, Record row) throws SQLException {
    int next = first;
    for (RecordShape.Field field : RecordShape.of(row.getClass()).fields()) {
      Object value = field.of(row);
      switch (value) {
        case CborRecord nested when field.nullable() ->
            statement.setBytes(next++, CborWriter.bytes(nested));
        case Record nested -> next = bind(statement, next, nested);
        case String hex when binary.contains(field.column()) ->
            statement.setBytes(next++, HexFormat.of().parseHex(hex));
        case Coded coded -> statement.setObject(next++, coded.code());
        case null, default -> statement.setObject(next++, value);
      }
    }
    return next;
  }

  private @Nullable Object decoded(byte @Nullable [] bytes, Class<?> record) throws SQLException {
    try {
      return bytes == null ? null : CborReader.read(bytes, 0, in -> RecordCodec.read(in, record));
    } catch (IOException e) {
      throw new SQLDataException("a row of " + table + " cannot be decoded: " + e.getMessage(), e);
    }
  }

  /** Reads the columns of one row from left to right. */
  private final class RowReader {
    private final ResultSet row;
    private int column;

    RowReader(ResultSet row) {
      this.row = row;
    }

    Object record(Class<?> record) throws SQLException {
      RecordShape shape = RecordShape.of(record);
      @Nullable Object[] values = new Object[shape.fields().size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = value(shape.fields().get(i));
      }
      return shape.create(values);
    }

    private @Nullable Object value(RecordShape.Field field) throws SQLException {
      Class<?> wanted = (Class<?>) field.type();
      if (wanted.isRecord() && !field.nullable()) {
        return record(wanted);
      }
      column++;
      if (wanted.isRecord()) {
        return decoded(row.getBytes(column), wanted);
      }
      if (wanted == long.class) {
        return row.getLong(column);
      }
      if (wanted == int.class) {
        return row.getInt(column);
      }
      if (wanted == boolean.class) {
        return row.getBoolean(column);
      }
      if (wanted.isEnum()) {
        int code = row.getInt(column);
        return row.wasNull() ? null : Coded.of(wanted, code).orElseThrow();
      }
      if (binary.contains(field.column())) {
        byte[] bytes = row.getBytes(column);
        return bytes == null ? null : HexFormat.of().formatHex(bytes);
      }
      return row.getObject(column, wanted);
    }
  }
}
