package toystore.sales.order.calloff;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.storage.Database;
import toystore.db.storage.Sql;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLog;
import toystore.order.log.OrderLogCommand;
import toystore.order.log.TestBackup;
import toystore.order.log.recovery.OrderRecovery;
import toystore.order.log.table.OrderTables;
import toystore.sales.order.report.StoreTakings;
import toystore.tests.support.disk.ChangedRows;
import toystore.tests.support.random.Seeds;

/** Runs the query of the manual on closed files, and compares it with the report. */
class NetSalesInSqlTest {
  private static final Path MANUAL = Path.of("../../../docs/reference/tables.md");

  private static final String AS_IN_1_5_0 =
      """
      DROP VIEW refunds; DROP TABLE refund_rows, refund_backlog;
      DELETE FROM schema_version WHERE version >= 13\
      """;

  private final Path directory;
  private final PlayedSeason season;

  NetSalesInSqlTest(@TempDir Path directory) {
    this.directory = directory;
    season = new PlayedSeason(directory);
  }

  /** Sells, cancels, refunds amounts, exchanges and calls off. Returns the report. */
  private Map<String, Long> play() throws Exception {
    MoneyLedger ledger = new MoneyLedger(season, Seeds.printed(), 1);
    for (int i = 0; i < 60; i++) {
      ledger.step();
    }
    ledger.callEverythingOff();
    season.sell("Adult", 1, 700);
    season.failOver();
    return StoreTakings.netByProduct(season.log.state());
  }

  private InstantLog empty() throws IOException {
    return new InstantLog(Files.createTempDirectory(directory, "log"));
  }

  /** Stops the replica first. */
  private static Map<String, @Nullable Long> query(InstantLog log) throws Exception {
    log.state().persist().join();
    Pattern quoted = Pattern.compile("\"(\\s*SELECT[^\"]*net_cents[^\"]*)\"");
    String sql =
        quoted.matcher(Files.readString(MANUAL)).results().findFirst().orElseThrow().group(1);
    log.close();
    String url = "jdbc:h2:" + log.database().file() + ";ACCESS_MODE_DATA=r;IFEXISTS=TRUE";
    try (Connection file = DriverManager.getConnection(url, "sa", "")) {
      Map<String, @Nullable Long> net = new HashMap<>();
      return Sql.query(
          file,
          sql,
          rows -> {
            while (rows.next()) {
              net.put(rows.getString(1), rows.getObject(2, Long.class));
            }
            return net;
          });
    }
  }

  @Test
  @DisplayName("The query gives the report, also after a state transfer, a restore and a rebuild")
  void queryEqualsReport() throws Exception {
    Map<String, Long> report = play();
    OrderLog state = season.log.state();
    Path backup = Files.createTempDirectory(directory, "backup");
    TestBackup.write(
        backup,
        state.lookup().after(-1, 100_000),
        state.head().orders(),
        state.head().hash(),
        state.applied().index(),
        TestBackup.journal(backup, state.journal().between(0, state.journal().count()).toList()));

    InstantLog follower = empty();
    follower.catchUp(season.log, 50, Integer.MAX_VALUE);
    assertThat(query(follower)).isEqualTo(report);

    InstantLog restored = empty();
    restored.restore(backup);
    assertThat(query(restored)).isEqualTo(report);

    InstantLog healed = empty();
    var _ =
        new OrderRecovery()
            .rebuild(healed.state(), backup, season.log.database(), _ -> season.log.files(-1, -1));
    assertThat(query(healed)).isEqualTo(report);

    assertThat(query(season.log)).isEqualTo(report);
  }

  @Test
  @DisplayName("An older file refuses the query until a start has added the rows")
  void olderFileAddsTheRows() throws Exception {
    Map<String, Long> report = new HashMap<>(play());
    season.log.close();
    ChangedRows.execute(season.log.database().file(), AS_IN_1_5_0);
    try (Database migrated =
        Database.open(
            season.log.database().file(),
            OrderTables.MIGRATIONS,
            new Database.Sizes(64, 1),
            _ -> {})) {
      for (String clause : List.of("", " WHERE name = 'none'", " WHERE journal_number = -1")) {
        String sql = "SELECT COUNT(*) FROM refunds" + clause;
        assertThatThrownBy(() -> migrated.read(file -> Database.queryNumber(file, sql)))
            .hasStackTraceContaining("The older refunds have no rows yet. Start this node");
      }
    }

    PlayedSeason upgraded = new PlayedSeason(directory);
    upgraded.sell("Adult", 2, 100);
    upgraded.cancel(upgraded.log.state().head().orders() - 1, 1, null);
    report.merge("Adult", 100L, Long::sum);

    assertThat(query(upgraded.log)).isEqualTo(report);
  }

  @Test
  @DisplayName("The query leaves out archived orders with their refunds, and says so")
  void archivedOrdersAreNamed() throws Exception {
    season.sell("Adult", 2, 100);
    season.sell("Adult", 3, 1_000);
    season.cancel(0, 1, null);
    season.cancel(1, 1, null);
    String hash = requireNonNull(season.log.state().lookup().byNumber(0)).hash();
    season.submit(new OrderLogCommand.Archive(1, 0, 1, hash));

    assertThat(query(season.log))
        .hasSize(2)
        .containsEntry("Adult", 2_000L)
        .containsEntry("(archived orders)", null);
  }
}
