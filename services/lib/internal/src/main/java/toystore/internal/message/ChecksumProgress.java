package toystore.internal.message;

import org.jspecify.annotations.Nullable;

/**
 * A replica's answer after it has checked some rows against their checksums. The next request
 * continues at {@code table} and {@code block}.
 *
 * @param table null if no rows are left to check
 * @param block 0 for the beginning of the table
 * @param damage what the replica has found, or null. It halts after such an answer
 */
public record ChecksumProgress(@Nullable String table, long block, @Nullable String damage) {}
