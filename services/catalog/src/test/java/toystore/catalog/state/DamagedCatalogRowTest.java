package toystore.catalog.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.DamagedFileException;
import toystore.db.storage.Database;
import toystore.db.storage.RowChecksums;
import toystore.replica.RowCheck;
import toystore.tests.support.disk.ChangedRows;
import toystore.tests.support.random.Seeds;

class DamagedCatalogRowTest {
  /** A start repairs these tables where it can, and no answer comes from them. */
  private static final List<String> HARMLESS = List.of("SCHEMA_VERSION", "ROW_CHECKSUMS");

  @Test
  @DisplayName("A start and the background check find a changed or deleted row of any table")
  void findsEachRow(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("catalog");
    try (CatalogFixture catalog = new CatalogFixture(file)) {
      RowChecksums.open(catalog.database);
      catalog.edit("add Adult 100, add Child 100");
      catalog.hold("Adult:2");
      catalog.baskets(List.of(), catalog.hold("Child:1").holds(), List.of());
    }
    try (Database database = open(file)) {
      assertThat(foundInBackground(RowChecksums.open(database))).isEmpty();
    }
    List<Object> intact = answers(file);

    ChangedRows.inEachTable(
        file,
        Seeds.random(),
        (copy, table) -> {
          try (Database database = open(copy)) {
            RowChecksums checksums = RowChecksums.open(database);
            if (!foundInBackground(checksums).isEmpty()) {
              assertThatThrownBy(checksums::checkAtStart).isInstanceOf(DamagedFileException.class);
              return;
            }
          }
          assertThat(table).isIn(HARMLESS);
          assertThat(answers(copy)).isEqualTo(intact);
        });
  }

  private static Database open(Path file) {
    return Database.open(file, CatalogTables.MIGRATIONS, new Database.Sizes(1024, 2), _ -> {});
  }

  private static List<Throwable> foundInBackground(RowChecksums checksums) {
    List<Throwable> found = new ArrayList<>();
    RowCheck check = new RowCheck(checksums, 500, found::add);
    for (int i = 0; i < 50 && found.isEmpty(); i++) {
      check.step();
    }
    return found;
  }

  private static List<Object> answers(Path file) {
    try (CatalogFixture catalog = new CatalogFixture(file)) {
      return List.of(catalog.state.report(), catalog.state.recoveredPosition());
    }
  }
}
