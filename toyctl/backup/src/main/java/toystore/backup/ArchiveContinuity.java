package toystore.backup;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import toystore.internal.message.ArchivedOrders;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.internal.stored.backup.OrderChain;
import toystore.internal.stored.backup.OrderFileReader;
import toystore.internal.stored.order.LoggedOrder;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Checks that an archive and a store together contain every order. Each order has a running hash,
 * which also covers all earlier orders. This hash chain must lead from order 0 through the files of
 * the archive to the first order that the store still has.
 */
public final class ArchiveContinuity {
  private ArchiveContinuity() {}

  /**
   * Reads all files of an archive, and checks that they contain the orders that a replica has
   * dropped.
   *
   * @param archived the replica's summary of the dropped orders: their number, last hash and
   *     quantities
   * @param firstKept a list with the first order that the replica still has, or an empty list if it
   *     has no orders
   * @param onOrder receives each order of the archive after its hash was checked
   * @throws ToyctlException if the check fails
   */
  public static void require(
      BackupFiles archive,
      ArchivedOrders archived,
      List<LoggedOrder> firstKept,
      Consumer<LoggedOrder> onOrder) {
    try {
      requireIntact(archive, archived);
      readOrders(archive, archived, onOrder);
      OrderChain store = new OrderChain(archived.count(), archived.hash());
      for (LoggedOrder order : firstKept) {
        store.add(order);
      }
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.VERIFICATION_FAILED,
          "archive " + archive.directory(),
          ErrorText.reason(e),
          "toyctl archive check --archive DIRECTORY_WITH_ANOTHER_COPY",
          e);
    }
  }

  private static void requireIntact(BackupFiles archive, ArchivedOrders archived)
      throws IOException {
    BackupManifest.Orders orders = archive.manifest().orders();
    if (orders.count() < archived.count()) {
      throw new IOException(
          "it has only "
              + orders.count()
              + " orders, but the store has dropped "
              + archived.count());
    }
    for (BackupManifest.OrderFile file : orders.files()) {
      if (!archive.isIntact(file)) {
        throw new IOException(file.name() + " was changed or deleted");
      }
    }
    new BackupIntegrity().requireCatalog(archive);
  }

  private static void readOrders(
      BackupFiles archive, ArchivedOrders archived, Consumer<LoggedOrder> onOrder)
      throws IOException {
    OrderChain chain = new OrderChain(0, ArchivedOrders.NONE.hash());
    try (OrderFileReader reader = archive.orders()) {
      for (LoggedOrder order = reader.next(); order != null; order = reader.next()) {
        chain.add(order);
        if (chain.next() == archived.count()) {
          requireSame(chain, archived);
        }
        onOrder.accept(order);
      }
    }
    BackupManifest.Orders stated = archive.manifest().orders();
    if (chain.next() != stated.count() || !chain.hash().equals(stated.hash())) {
      throw new IOException("its orders do not end as its manifest states");
    }
  }

  private static void requireSame(OrderChain chain, ArchivedOrders archived) throws IOException {
    if (!chain.hash().equals(archived.hash())) {
      throw new IOException("its orders are not those that the store has dropped");
    }
    if (!chain.quantities().equals(archived.quantities())) {
      throw new IOException("its quantities differ from those that the store has recorded");
    }
  }
}
