package toystore.toyctl.cluster.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.backup.OrderChain;
import toystore.protocol.backup.OrderFileWriter;
import toystore.protocol.codec.RunningHash;
import toystore.protocol.message.LoggedOrder;
import toystore.toyctl.cluster.verify.OrderFence;

/**
 * Writes the files with the orders of a backup. Each order is checked against its running hash,
 * also in a reused file. Memory use does not depend on the number of orders.
 */
final class OrderCopy {
  private final Path target;
  private final int ordersPerFile;
  private final BackupProof proof;
  private final Consumer<String> warnings;
  private final List<BackupManifest.OrderFile> files = new ArrayList<>();
  private final Map<String, Long> sold = new HashMap<>();
  private String hash = RunningHash.START;

  /** The number of the first order that no file contains yet. */
  private long next;

  private record Earlier(BackupFiles backup, BackupManifest.OrderFile file) {
    Path path() {
      return backup.directory().resolve(file.name());
    }
  }

  /**
   * @param target the directory of the backup
   * @param ordersPerFile the number of orders in each file except the last one
   */
  OrderCopy(Path target, int ordersPerFile, BackupProof proof, Consumer<String> warnings) {
    this.target = target;
    this.ordersPerFile = ordersPerFile;
    this.proof = proof;
    this.warnings = warnings;
  }

  /** The quantity of each product in all orders of the backup. */
  Map<String, Long> sold() {
    return sold;
  }

  /**
   * Copies all orders before the fence.
   *
   * @param earlier the backups in the same directory that the store continues, the newest first
   * @throws IOException if the files cannot be written, or if no source has an order intact
   */
  BackupManifest.Orders copy(
      OrderFence fence, CheckedRows<LoggedOrder> rows, List<BackupFiles> earlier)
      throws IOException, InterruptedException {
    while (next < fence.orders()) {
      long count = Math.min(ordersPerFile, fence.orders() - next);
      if (count < ordersPerFile || !reuse(copiesOfNextFile(earlier))) {
        OrderChain chain = new OrderChain(next, hash);
        try (OrderFileWriter file = new OrderFileWriter(target, next)) {
          while (file.count() < count) {
            file.write(rows.read(chain.next(), chain::add));
          }
          add(file.finish(), chain);
        }
      }
    }
    return new BackupManifest.Orders(next, hash, fence.index(), files);
  }

  /** The copies on the disk, the newest first. Hard links to one file are one copy. */
  private List<Earlier> copiesOfNextFile(List<BackupFiles> backups) {
    Map<Object, Earlier> copies = new LinkedHashMap<>();
    for (BackupFiles backup : backups) {
      for (BackupManifest.OrderFile file : backup.manifest().orders().files()) {
        if (file.first() == next && file.count() == ordersPerFile) {
          Earlier copy = new Earlier(backup, file);
          try {
            Object key = Files.readAttributes(copy.path(), BasicFileAttributes.class).fileKey();
            copies.putIfAbsent(key == null ? copy.path() : key, copy);
          } catch (IOException e) {
            warnings.accept(BackupProof.damaged(backup, e));
          }
        }
      }
    }
    return List.copyOf(copies.values());
  }

  /**
   * Takes an intact copy if there is one. Backups share files to save space, but none shares a file
   * with the backup before it. Otherwise one bad block would spoil them all.
   */
  private boolean reuse(List<Earlier> copies) throws IOException {
    for (int i = 1; i <= copies.size(); i++) {
      boolean newest = i == copies.size();
      Earlier copy = copies.get(newest ? 0 : i);
      OrderChain chain;
      try {
        chain = proof.read(copy.backup(), copy.file(), hash);
      } catch (IOException e) {
        warnings.accept(BackupProof.damaged(copy.backup(), e));
        continue;
      }
      Path to = target.resolve(copy.file().name());
      if (newest || !link(copy.path(), to)) {
        // Files.copy of two paths lets XFS and Btrfs share the blocks.
        try (InputStream in = Files.newInputStream(copy.path());
            OutputStream out = new BufferedOutputStream(Files.newOutputStream(to))) {
          in.transferTo(out);
        }
      }
      add(copy.file(), chain);
      return true;
    }
    return false;
  }

  private static boolean link(Path from, Path to) throws IOException {
    try {
      Files.createLink(to, from);
      return true;
    } catch (FileSystemException | UnsupportedOperationException _) {
      return false;
    }
  }

  private void add(BackupManifest.OrderFile file, OrderChain chain) {
    files.add(file);
    chain.quantities().forEach((name, quantity) -> sold.merge(name, quantity, Long::sum));
    hash = chain.hash();
    next = chain.next();
  }
}
