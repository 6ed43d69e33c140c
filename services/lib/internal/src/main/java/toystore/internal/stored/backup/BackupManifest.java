package toystore.internal.stored.backup;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.RunningHash;
import toystore.internal.message.OrderHead;
import toystore.protocol.api.Added;

/**
 * The content of the file {@code manifest.json}, which describes a backup.
 *
 * @param format the version of the format; {@link BackupFiles} rejects versions that it does not
 *     know
 * @param created when the backup began, in UTC, for example {@code 2026-12-23T04:10:05Z}
 * @param store the name of the store
 * @param journal null if the store had no journal
 * @param settings null in a backup of format 1
 * @param taken null in a backup of a format before 5
 */
public record BackupManifest(
    int format,
    String created,
    String store,
    Orders orders,
    Products products,
    Changes changes,
    @Added @Nullable Journal journal,
    @Added @Nullable Settings settings,
    @Added @Nullable Taken taken) {
  /**
   * The version of the format that this program writes. An older release refuses a backup with a
   * newer version, instead of restoring only the part that it understands.
   */
  public static final int FORMAT = 8;

  /** Returns the number of records in the journal. */
  public long records() {
    return journal == null ? 0 : journal.count();
  }

  /**
   * Returns how many orders and journal records the backup has, and the running hashes of the last
   * order and the last record.
   */
  public OrderHead head() {
    return new OrderHead(
        orders.logIndex(),
        orders.count(),
        orders.hash(),
        records(),
        journal == null ? RunningHash.START : journal.hash());
  }

  /** Returns the files of the journal, oldest first. */
  public List<OrderFile> journalFiles() {
    return journal == null ? List.of() : journal.files();
  }

  /**
   * Says when the backup was taken, and from which store. The manifest has these facts so that a
   * program can get them without opening the backup's large data files.
   *
   * @param timeMs a wall-clock time that is later than every change in the backup
   * @param lastChange the {@link ProductChangeLine#identity} of the last change of a product, or
   *     empty if there is none
   * @param storeId identifies the store by the hash of its first order or record; null if the
   *     backup has neither
   */
  public record Taken(long timeMs, String lastChange, @Nullable String storeId) {}

  /** The settings file of the store. */
  public record Settings(String name, String sha256) {}

  /**
   * The journal in the backup: the first {@code count} records of the store's journal.
   *
   * @param name the name of the last file
   * @param hash the running hash of the last record
   * @param sha256 the SHA-256 hash of the last file
   * @param earlier the files before the last one, or null if there are none
   */
  public record Journal(
      String name,
      long count,
      String hash,
      String sha256,
      @Added @Nullable List<OrderFile> earlier) {
    /** Describes a journal that consists of these consecutive files. The list must not be empty. */
    public static Journal of(List<OrderFile> files, String hash) {
      OrderFile last = files.get(files.size() - 1);
      List<OrderFile> earlier = List.copyOf(files.subList(0, files.size() - 1));
      return new Journal(
          last.name(),
          last.first() + last.count(),
          hash,
          last.sha256(),
          earlier.isEmpty() ? null : earlier);
    }

    List<OrderFile> files() {
      List<OrderFile> files = new ArrayList<>(earlier == null ? List.of() : earlier);
      long first = files.stream().mapToLong(OrderFile::count).sum();
      files.add(new OrderFile(name, first, count - first, sha256));
      return files;
    }
  }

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
   * A file with consecutive orders, or with consecutive records of the journal.
   *
   * @param first the number of the first row in the file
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
   * The file with the products' change history.
   *
   * @param sha256 the SHA-256 hash of the file, in lower-case hex
   */
  public record Changes(String name, long count, String sha256) {}
}
