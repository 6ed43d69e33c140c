package toystore.order.log;

import toystore.db.storage.Database;
import toystore.order.log.table.OrderTables;
import toystore.tests.support.disk.FileTemplate;

/** Spares each test the scripts of the schema, in which every statement commits. */
public final class EmptyOrderFile {
  public static final FileTemplate TEMPLATE =
      new FileTemplate(
          Database.FILE_SUFFIX,
          path ->
              Database.open(path, OrderTables.MIGRATIONS, new Database.Sizes(1024, 1), _ -> {})
                  .close());

  private EmptyOrderFile() {}
}
