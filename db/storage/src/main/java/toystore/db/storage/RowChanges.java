package toystore.db.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.h2.constraint.ConstraintCheck;
import org.h2.engine.SessionLocal;
import org.h2.expression.ValueExpression;
import org.h2.result.Row;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueBinary;
import org.h2.value.ValueInteger;
import org.h2.value.ValueNull;
import org.h2.value.ValueUuid;
import org.h2.value.ValueVarbinary;
import org.jspecify.annotations.Nullable;
import toystore.db.log.Checksum;

/**
 * Keeps the {@link RowChecksums} of one table up to date. H2 takes this object for a constraint,
 * and so shows it each row that a statement inserts, changes or deletes. A trigger would not get
 * the row's key, and other programs could not open the file without its class.
 *
 * <p>Only the writer thread uses an object. {@code TRUNCATE} bypasses it, and H2 cannot drop its
 * table or add a column to it. So only schema scripts, which run earlier, may do these things.
 */
final class RowChanges extends ConstraintCheck {
  private static final String UPDATE =
      """
      MERGE INTO row_checksums c
      USING (VALUES (CAST(? AS VARCHAR), CAST(? AS BIGINT), CAST(? AS BIGINT))) AS d(name, block, bits)
      ON c.table_name = d.name AND c.block = d.block
      WHEN MATCHED AND c.checksum = d.bits THEN DELETE
      WHEN MATCHED THEN UPDATE SET checksum = BITXOR(c.checksum, d.bits)
      WHEN NOT MATCHED THEN INSERT VALUES (d.name, d.block, d.bits)\
      """;

  /** The bits that the current transaction flips in the checksum of each block. */
  private final Map<Long, Long> flipped = new HashMap<>();

  RowChanges(Table table) {
    super(table.getSchema(), 0, "row checksums of " + table.getName(), table);
    setExpression(ValueExpression.TRUE);
  }

  @Override
  public boolean isBefore() {
    // A new row has its key only after the insert.
    return false;
  }

  @Override
  public void checkRow(SessionLocal session, Table same, @Nullable Row old, @Nullable Row now) {
    if (old != null) {
      flip(flipped, old.getKey(), old.getValueList());
    }
    if (now != null) {
      flip(flipped, now.getKey(), now.getValueList());
    }
  }

  /**
   * Adds a row to the checksum of its block, or takes it out again. A checksum of 0 is not stored.
   */
  static void flip(Map<Long, Long> checksums, long key, Value[] row) {
    // Stored checksums depend on this computation, so only a schema script may change it.
    long hash = IdIndex.mix(key + 1);
    for (Value value : row) {
      hash = IdIndex.mix(hash + bits(value) + 1);
    }
    checksums.merge(key >> RowChecksums.BLOCK_BITS, hash, (a, b) -> a.equals(b) ? null : a ^ b);
  }

  private static long bits(Value value) {
    return switch (value) {
      case ValueNull _ -> Long.MIN_VALUE;
      case ValueBigint _, ValueInteger _ -> value.getLong();
      case ValueUuid id -> IdIndex.mix(id.getHigh()) + id.getLow();
      case ValueBinary _, ValueVarbinary _ -> Checksum.of(ByteBuffer.wrap(value.getBytesNoCopy()));
      default -> Checksum.of(ByteBuffer.wrap(value.getString().getBytes(UTF_8)));
    };
  }

  /** Writes what the transaction has changed so far. */
  void write(Connection transaction) throws SQLException {
    write(transaction, flipped);
    flipped.clear();
  }

  void write(Connection transaction, Map<Long, Long> bitsByBlock) throws SQLException {
    for (Map.Entry<Long, Long> block : bitsByBlock.entrySet()) {
      Sql.update(transaction, UPDATE, table.getName(), block.getKey(), block.getValue());
    }
  }
}
