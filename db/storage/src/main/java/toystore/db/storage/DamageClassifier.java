package toystore.db.storage;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import org.h2.api.ErrorCode;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;

/**
 * Distinguishes damage to an H2 file from other failures, such as a full disk. H2 detects damage
 * only when it reads a damaged page, and reports damage with many different error codes.
 */
final class DamageClassifier {
  /** SQL error codes that only a damaged file can cause. */
  private static final Set<Integer> SQL_CODES =
      Set.of(
          ErrorCode.FILE_CORRUPTED_1,
          ErrorCode.GENERAL_ERROR_1,
          ErrorCode.SERIALIZATION_FAILED_1,
          ErrorCode.DESERIALIZATION_FAILED_1,
          ErrorCode.ROW_NOT_FOUND_WHEN_DELETING_1,
          ErrorCode.ROW_NOT_FOUND_IN_PRIMARY_INDEX);

  /**
   * SQL error codes that show damage only if they occur while a file is being opened. An error
   * about a wrong user or password shows damage, because all files have the same user and password,
   * and H2 stores them in the file.
   */
  private static final Set<Integer> OPENING_CODES =
      Set.of(ErrorCode.FILE_VERSION_ERROR_1, ErrorCode.WRONG_USER_OR_PASSWORD);

  /** Error codes of H2's storage layer that only a damaged file can cause. */
  private static final Set<Integer> STORE_CODES =
      Set.of(
          DataUtils.ERROR_READING_FAILED,
          DataUtils.ERROR_INTERNAL,
          DataUtils.ERROR_UNSUPPORTED_FORMAT,
          DataUtils.ERROR_FILE_CORRUPT,
          DataUtils.ERROR_SERIALIZATION,
          DataUtils.ERROR_CHUNK_NOT_FOUND,
          DataUtils.ERROR_BLOCK_NOT_FOUND);

  private DamageClassifier() {}

  /** Whether a failed statement shows that the file is damaged. */
  static boolean isDamage(Throwable failure) {
    return isDamage(failure, false);
  }

  /** Whether the failure to open a file shows that the file is damaged. */
  static boolean isDamageAtOpening(Throwable failure) {
    return isOversizedAllocation(failure) || isDamage(failure, true);
  }

  private static boolean isDamage(Throwable failure, boolean opening) {
    boolean damage = false;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (isEnvironmentError(cause)) {
        return false;
      }
      damage |= isFileError(cause, opening);
    }
    return damage;
  }

  /**
   * Returns whether the failure is a single allocation that was too large for the heap. If this
   * happens while a file is being opened, the file is damaged. H2 reads an intact file page by
   * page, with little memory. But if a length field in the file is damaged, H2 tries to allocate as
   * many bytes as that field states.
   *
   * <p>Two other causes of an {@link OutOfMemoryError} do not show damage, so this method returns
   * false for them. The heap may have been almost full already, which means that it is too small
   * for the data. Or the operating system may have refused to start another thread.
   */
  private static boolean isOversizedAllocation(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError) {
        String message = String.valueOf(cause.getMessage());
        return message.contains("array size")
            || (message.contains("heap space") && !wasHeapAlmostFull());
      }
    }
    return false;
  }

  /**
   * Returns whether the heap was almost full after the last garbage collection. This shows the live
   * data at the time of the failed allocation, because the JVM collects all garbage before it lets
   * an allocation fail.
   */
  private static boolean wasHeapAlmostFull() {
    long usedAfterCollection =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .map(MemoryPoolMXBean::getCollectionUsage)
            .filter(Objects::nonNull)
            .mapToLong(MemoryUsage::getUsed)
            .sum();
    return OpeningRecord.isAlmostFull(usedAfterCollection, Runtime.getRuntime().maxMemory());
  }

  /**
   * Whether the operating system or the JVM caused the failure, for example because the disk is
   * full or a permission is missing. In this case the file may be undamaged.
   */
  private static boolean isEnvironmentError(Throwable cause) {
    return switch (cause) {
      case EOFException e -> false;
      case FileSystemException e -> true;
      case IOException e -> true;
      case VirtualMachineError e -> true;
      case MVStoreException e ->
          e.getErrorCode() == DataUtils.ERROR_WRITING_FAILED
              || e.getErrorCode() == DataUtils.ERROR_FILE_LOCKED
              || e.getErrorCode() == DataUtils.ERROR_CLOSED;
      case SQLException e ->
          e.getErrorCode() == ErrorCode.DATABASE_ALREADY_OPEN_1
              || e.getErrorCode() == ErrorCode.DATABASE_IS_CLOSED
              || e.getErrorCode() == ErrorCode.OUT_OF_MEMORY;
      default -> false;
    };
  }

  private static boolean isFileError(Throwable cause, boolean opening) {
    return switch (cause) {
      case DamagedFileException e -> true;
      case MVStoreException e -> STORE_CODES.contains(e.getErrorCode());
      case SQLException e ->
          SQL_CODES.contains(e.getErrorCode())
              || (opening && (OPENING_CODES.contains(e.getErrorCode()) || isUnreadableSchema(e)));
      default -> false;
    };
  }

  /**
   * Whether H2 could not parse the schema that the file contains. SQLSTATE class 22 is a data
   * exception, and class 42 is a syntax error.
   */
  private static boolean isUnreadableSchema(SQLException e) {
    String state = e.getSQLState();
    return state != null && (state.startsWith("22") || state.startsWith("42"));
  }
}
