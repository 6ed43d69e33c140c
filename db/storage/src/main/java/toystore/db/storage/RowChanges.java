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
 * Keeps the {@link RowChecksums} of one table up to date. This object is registered with H2 as a
 * constraint of the table, so H2 calls it for each row that a statement inserts, updates or
 * deletes. A trigger would not work instead: it does not receive H2's row key, and other programs
 * could not open the file without the trigger's class.
 *
 * <p>Only the writer thread may use an instance.
 *
 * <p>Only schema scripts, which run before the constraint is registered, may truncate the table,
 * drop it or add a column to it. {@code TRUNCATE} would bypass the constraint, and H2 cannot drop
 * the table or add a column while the constraint is registered.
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

  /**
   * The pending changes of the current transaction. Maps the number of each changed block of rows
   * to the value that must be XORed into the block's stored checksum.
   */
  private final Map<Long, Long> flipped = new HashMap<>();

  RowChanges(Table table) {
    super(table.getSchema(), 0, "row checksums of " + table.getName(), table);
    setExpression(ValueExpression.TRUE);
  }

  @Override
  public boolean isBefore() {
    // H2 must call checkRow after the change, because a new row gets its row key only during the
    // insert.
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
   * XORs the hash of a row into the checksum of the row's block. XOR is its own inverse, so a first
   * call adds the row to the checksum, and a second call with the same row removes it. A checksum
   * that becomes 0 is removed from the map.
   */
  static void flip(Map<Long, Long> checksums, long key, Value[] row) {
    // The stored checksums depend on this computation. Change it only together with a new schema
    // script, which makes each node compute all checksums again.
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

  /**
   * Applies the pending checksum changes of the current transaction to the table {@code
   * row_checksums}.
   */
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
