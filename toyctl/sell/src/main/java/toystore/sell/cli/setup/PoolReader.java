package toystore.sell.cli.setup;

import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.internal.text.Spelling;
import toystore.protocol.api.Pool;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** Reads a pool for a command. */
public final class PoolReader {
  private PoolReader() {}

  /** Reads a pool. If no pool has this name, the error suggests a similar name. */
  public static Pool read(CommandContext context, String name) throws InterruptedException {
    return context.clients().sales(what(name), null, sales -> read(sales, name));
  }

  public static Pool read(Sales sales, String name) throws InterruptedException {
    try {
      return sales.pool(name);
    } catch (StoreException e) {
      if (e.status() != 404) {
        throw e;
      }
      String similar = Spelling.nearest(name, sales.pools().stream().map(Pool::name).toList());
      throw new ToyctlException(
          ExitCode.FAILED,
          what(name),
          "no pool has this name"
              + (similar == null ? "" : "; did you mean " + TextTable.printable(similar) + "?"),
          "toyctl pool list",
          e);
    }
  }

  /** Like {@link #read}, but returns null for a retired pool. */
  public static @Nullable Pool readUnlessRetired(Sales sales, String name)
      throws InterruptedException {
    try {
      return read(sales, name);
    } catch (StoreException e) {
      if (e.status() != 410) {
        throw e;
      }
      return null;
    }
  }

  public static String what(String name) {
    return "pool " + TextTable.printable(name);
  }
}
