package toystore.internal.message;

import org.jspecify.annotations.Nullable;

/**
 * A replica's answer after it has checked some rows against their checksums. The next request
 * continues at {@code table} and {@code block}.
 *
 * @param table the table to check next, or null if no rows are left to check
 * @param block the block of rows to check next, or 0 for the beginning of the table
 * @param damage a description of the damage that the replica has found, or null. The replica halts
 *     after it has reported damage
 */
public record ChecksumProgress(@Nullable String table, long block, @Nullable String damage) {}
