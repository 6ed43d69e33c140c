package toystore.protocol.backup;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Added;

/**
 * The content of the file {@code manifest.json}, which describes a backup.
 *
 * @param format the version of the format; {@link BackupFiles} rejects versions that it does not
 *     know
 * @param created when the backup began, in UTC, for example {@code 2026-12-23T04:10:05Z}
 * @param store the name of the store
 * @param journal null if the store had no journal
 * @param settings null in a backup of format 1
 */
public record BackupManifest(
    int format,
    String created,
    String store,
    Orders orders,
    Products products,
    Changes changes,
    @Added @Nullable Journal journal,
    @Added @Nullable Settings settings) {
  /**
   * The version of the format that this program writes. Format 4 can have tickets and refunds in
   * its journal, so an older release refuses it at once instead of failing at such a record.
   */
  public static final int FORMAT = 4;

  /** The manifest of a backup without a journal and settings. */
  public BackupManifest(
      int format, String created, String store, Orders orders, Products products, Changes changes) {
    this(format, created, store, orders, products, changes, null, null);
  }

  /** The number of records in the journal. */
  public long records() {
    return journal == null ? 0 : journal.count();
  }

  /** The settings file of the store. */
  public record Settings(String name, String sha256) {}

  /**
   * The file with the first {@code count} records of the journal.
   *
   * @param hash the running hash of the last record
   */
  public record Journal(String name, long count, String hash, String sha256) {}

  /**
   * The orders in the backup: the first {@code count} orders of the store.
   *
   * @param hash the running hash of the last order, or the hash of an empty log, in lower-case hex
   * @param logIndex the index in the order log at which the backup was made
   * @param files the files with the orders, sorted by order number
   */
  public record Orders(long count, String hash, long logIndex, List<OrderFile> files) {
    public Orders {
      files = List.copyOf(files);
    }
  }

  /**
   * A file with consecutive orders.
   *
   * @param first the number of the first order in the file
   * @param sha256 the SHA-256 hash of the file, in lower-case hex
   */
  public record OrderFile(String name, long first, long count, String sha256) {}

  /**
   * The file with the products and pools.
   *
   * @param count the number of products, without the pools
   * @param logIndex the index in the log of the catalog at which the products were read
   * @param sha256 the SHA-256 hash of the file, in lower-case hex
   */
  public record Products(String name, long count, long logIndex, String sha256) {}

  /**
   * The file with the changes of products that people have made.
   *
   * @param sha256 the SHA-256 hash of the file, in lower-case hex
   */
  public record Changes(String name, long count, String sha256) {}
}
