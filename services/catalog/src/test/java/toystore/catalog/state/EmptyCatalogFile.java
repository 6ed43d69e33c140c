package toystore.catalog.state;

import toystore.db.storage.Database;
import toystore.tests.support.disk.FileTemplate;

/** Spares each test the scripts of the schema, in which every statement commits. */
public final class EmptyCatalogFile {
  public static final FileTemplate TEMPLATE =
      new FileTemplate(
          Database.FILE_SUFFIX,
          path ->
              Database.open(path, CatalogTables.MIGRATIONS, new Database.Sizes(1024, 1), _ -> {})
                  .close());

  private EmptyCatalogFile() {}
}
