package toystore.catalog.state;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;
import toystore.db.storage.DamagedFileException;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.replica.RecordTable;

/**
 * A table row together with a checksum of all its fields. H2's pages have no checksums, so H2 would
 * not notice a damaged value.
 *
 * @param <R> the record that is stored in all columns except the checksum
 */
interface CheckedRow<R extends Record> {
  R row();

  /** Returns the stored checksum, or null if an older release wrote the row. */
  @Nullable Integer checksum();

  static int checksumOf(Record row) {
    return Checksum.of(ByteBuffer.wrap(CborWriter.bytes(out -> RecordCodec.write(out, row))));
  }

  /**
   * Reads rows, and verifies their checksums.
   *
   * @throws DamagedFileException if a row does not match its checksum or has invalid values
   */
  static <R extends Record, C extends Record & CheckedRow<R>> List<R> select(
      RecordTable<C> table, Connection connection, String clauses) throws SQLException {
    List<R> rows = new ArrayList<>();
    try {
      for (C stored : table.select(connection, clauses)) {
        Integer checksum = stored.checksum();
        if (checksum != null && checksum != checksumOf(stored.row())) {
          throw damage(stored.row() + " does not match its checksum");
        }
        rows.add(stored.row());
      }
    } catch (SQLDataException
        | IllegalStateException
        | IllegalArgumentException
        | NoSuchElementException e) {
      // A row has values that cannot be converted, or that the record's constructor rejects.
      throw damage(String.valueOf(e.getMessage()));
    }
    return rows;
  }

  static DamagedFileException damage(String what) {
    return new DamagedFileException(what + ": the file is damaged");
  }
}
