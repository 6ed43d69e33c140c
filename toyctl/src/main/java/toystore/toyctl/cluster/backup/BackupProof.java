package toystore.toyctl.cluster.backup;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import toystore.protocol.api.FailureText;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.backup.ChangesFile;
import toystore.protocol.backup.OrderChain;
import toystore.protocol.backup.OrderFileReader;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.message.LoggedOrder;

/**
 * Reads a backup as a restore does, without starting a store. The hash of a file is no proof,
 * because release 1.2.0 wrote damaged orders into files with right hashes.
 */
final class BackupProof {
  private record Link(String hashBefore, BackupManifest.OrderFile file) {}

  /** The last running hash in each proved file. Another copy of it needs only its SHA-256. */
  private final Map<Link, String> proved = new HashMap<>();

  /** Throws an exception that names the first missing or damaged part. */
  void require(BackupFiles backup) throws IOException {
    BackupManifest.Orders stated = backup.manifest().orders();
    String hash = RunningHash.START;
    long count = 0;
    for (BackupManifest.OrderFile file : stated.files()) {
      String known = proved.get(new Link(hash, file));
      hash = known != null && backup.isIntact(file) ? known : read(backup, file, hash).hash();
      count += file.count();
    }
    if (count != stated.count() || !hash.equals(stated.hash())) {
      throw new IOException("its orders do not end as its manifest states");
    }
    requireCatalog(backup);
    var _ = backup.settings();
  }

  /** Checks the files from which a lost catalog is restored. */
  static void requireCatalog(BackupFiles backup) throws IOException {
    var _ = backup.products();
    try (ChangesFile changes = backup.changes()) {
      changes.check();
    }
    var _ = backup.journalUnits();
  }

  /**
   * Checks each order of a file against its running hash, and returns the chain of these orders.
   */
  OrderChain read(BackupFiles backup, BackupManifest.OrderFile file, String hashBefore)
      throws IOException {
    if (!backup.isIntact(file)) {
      throw new IOException(file.name() + " was changed or deleted");
    }
    OrderChain chain = new OrderChain(file.first(), hashBefore);
    try (OrderFileReader rows = backup.ordersIn(file)) {
      for (LoggedOrder order = rows.next(); order != null; order = rows.next()) {
        chain.add(order);
      }
    }
    if (chain.next() != file.first() + file.count()) {
      throw new IOException(file.name() + " does not end as the manifest states");
    }
    proved.put(new Link(hashBefore, file), chain.hash());
    return chain;
  }

  /** The warning about a backup whose proof has failed. */
  static String damaged(BackupFiles backup, IOException e) {
    return "the backup " + backup.directory() + " is damaged: " + FailureText.reasonWithPath(e);
  }
}
