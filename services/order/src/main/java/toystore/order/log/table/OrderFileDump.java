package toystore.order.log.table;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import toystore.db.storage.Database;
import toystore.db.storage.StorageException;
import toystore.internal.codec.Json;
import toystore.internal.message.ReplicaOrderPage;
import toystore.internal.text.FailureText;

/**
 * Prints the orders in the H2 file of a stopped replica, for {@code toyctl order list --replica}.
 * It works on a copy of the file, because opening a file can change it: the store recovers the file
 * after a crash, and migrates an old schema.
 */
public final class OrderFileDump {
  private static final String FILE = "orders";

  private OrderFileDump() {}

  /**
   * Prints one page of orders as the JSON of {@link ReplicaOrderPage}. On failure, prints the
   * reason to standard error and exits with code 1.
   *
   * @param args four arguments: the replica's directory, an empty directory for the copy, the order
   *     number after which the page begins, and the largest number of orders to print
   */
  public static void main(String[] args) {
    try {
      ReplicaOrderPage orders =
          read(
              Path.of(args[0]),
              Path.of(args[1]),
              Long.parseLong(args[2]),
              Integer.parseInt(args[3]));
      System.out.writeBytes(Json.toJson(orders));
      System.out.flush();
    } catch (IOException | StorageException e) {
      System.err.println(FailureText.reasonWithPath(e).replace(args[1], args[0]));
      System.exit(1);
    }
  }

  /**
   * Copies the replica's H2 file into {@code scratch}, and reads one page of orders from the copy.
   */
  public static ReplicaOrderPage read(Path directory, Path scratch, long after, int limit)
      throws IOException {
    Path copy = scratch.resolve(FILE);
    Database.copy(directory.resolve(FILE), copy);
    if (Files.size(scratch.resolve(FILE + Database.FILE_SUFFIX)) == 0) {
      // H2 would treat an empty file as a new database, and report no error.
      throw new IOException(directory.resolve(FILE + Database.FILE_SUFFIX) + " is empty");
    }
    try (Database database =
        Database.open(copy, OrderTables.MIGRATIONS, new Database.Sizes(1_024, 1), _ -> {})) {
      return database.read(connection ->
          new ReplicaOrderPage(
              OrderTables.all(connection).orders(),
              OrderTables.archived(connection).orders(),
              OrderTables.after(connection, after, limit)));
    }
  }
}
