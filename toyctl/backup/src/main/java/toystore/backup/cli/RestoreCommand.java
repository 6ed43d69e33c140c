package toystore.backup.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupHistory;
import toystore.backup.BackupNotes;
import toystore.backup.BackupRestorer;
import toystore.backup.BackupSettings;
import toystore.backup.DroppedSales;
import toystore.backup.LossFinder;
import toystore.backup.MoneyRows;
import toystore.backup.OtherHistories;
import toystore.backup.RestorePoint;
import toystore.backup.cli.BackupCommand.Backup;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.journal.RestoreEffects;
import toystore.productfile.TimeText;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Plural;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.RowProgress;
import toystore.toyctl.cluster.datadir.DataWipe;
import toystore.toyctl.cluster.nodes.NodeClient;

/** {@code toyctl backup restore} */
@Command(
    name = "restore",
    description = {
      "Creates the files of a store from a restore point of its backups, by default the newest.",
      "The data directory must be empty or not exist. The store gets the settings of the backup,"
          + " unless --config names others. The command starts no nodes.",
      "The store keeps the admissions and replaced codes that any backup in the target has"
          + " for its orders. Others are lost, as are later cancellations, so such codes work"
          + " again. A backup from before the store's secret changes all codes."
    })
public final class RestoreCommand extends ToyctlCommand {
  private static final String CHANGES_LOST =
      "changes of products after the backup are lost; repeat them, above all prices and limits, and changes of pools and sale times";

  @Mixin private final RestorePointOption which = new RestorePointOption();

  @Option(
      names = "--catalog",
      description =
          "Restore only the catalog of the store in the data directory, because its files are"
              + " lost. The catalog then corrects its stock by the orders.")
  private boolean catalogOnly;

  @Option(
      names = "--new-zone-or-currency",
      description =
          "Take the zone and the currency of --config, although the backup has others. The store"
              + " converts no amount and moves no evening.")
  private boolean newZoneOrCurrency;

  @Mixin private final TargetOptions directory = new TargetOptions();

  /**
   * The JSON output. With {@code --catalog}, the lists of closed checkouts and of tokens are empty,
   * because a restore of the catalog affects neither.
   */
  record Restored(
      Backup backup,
      String data,
      List<String> replicas,
      List<RestoreEffects.Reservation> closedCheckouts,
      List<String> tokens,
      long endedWaiting,
      List<MoneyRows.Row> dropped) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    return directory.use(context, this::restore);
  }

  private int restore(BackupDirectory backups) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    Path data = context.dataDirectory();
    context.interruption().interruptThisThread();
    output.describeProgress(() -> RowProgress.written(data));
    BackupFiles files;
    List<String> replicas;
    RestoreReport report;
    DroppedSales dropped = DroppedSales.NONE;
    if (catalogOnly) {
      StoreConfig config = context.settings().load(OWN_DIRECTORY, OWN_PORTS);
      BackupRestorer restorer =
          new BackupRestorer(config, context.configFile(), context.distribution());
      NodeClient client = context.clients().nodes(config);
      files =
          which.choose(context, backups, restorer.ownBackups(client, context.timeout())).files();
      announce(files);
      replicas = restorer.restoreCatalog(files, data, client, context.timeout());
      report = new RestoreReport(List.of(), 0, List.of(), List.of(CHANGES_LOST));
    } else {
      long begunMs = System.currentTimeMillis();
      files = which.choose(context, backups, all -> all).files();
      announce(files);
      // Restoring the newest restore point drops no sales. If another backup had more, choose()
      // would already have failed.
      List<RestorePoint> ends =
          which.isNewest() ? List.of() : new LossFinder(backups).byRestoring(files);
      dropped = DroppedSales.byRestoring(files, backups, ends);
      Path settings = BackupSettings.forRestore(files, context.configFile(), output::warn);
      StoreConfig config =
          BackupSettings.keepingMeaning(
              files, context.settings().newStore(settings), newZoneOrCurrency);
      OtherHistories later = new OtherHistories(files, backups);
      replicas =
          new BackupRestorer(config, settings, context.distribution())
              .restore(files, data, later::saveChanges);
      long orders = files.manifest().orders().count();
      report = RestoreReport.of(later.effects(), orders, config, "after the backup", later);
      BackupCommand.notes(context).succeeded(backups, files);
      Instant lastSale = BackupHistory.lastSale(files);
      output.warn(
          "the store has no sales"
              + (lastSale == null ? "" : " after " + TimeText.format(lastSale, config.zoneId()))
              + "; compare later payments with the orders");
      listDroppedSales(new LossList(context, dropped), ends, backups, data, config.zoneId());
      // Record on this host that the restore has happened, but only after the list of dropped sales
      // is saved. Once the restore is recorded, a comparison with the backups treats each missing
      // sale that is not on that list as a loss, and stops the store's sales. With the steps
      // reversed, a kill between them would leave no list, and the sales that were dropped on
      // purpose would stop the store.
      BackupCommand.notes(context).note(new BackupNotes.Restored(begunMs, files.manifest().head()));
      List<String> hosts = BackupSettings.hosts(config);
      if (hosts.size() > 1 && !ends.isEmpty() && context.configFile() == null) {
        output.warn(
            "the store has the hosts of that restore point, "
                + String.join(", ", hosts)
                + "; if you have replaced a host since, move the restored directory away, and restore with a --config that has the present nodes");
      }
    }
    report.print(output);
    Backup backup = Backup.of(backups, files);
    output.outcome(
        new Restored(
            backup,
            data.toString(),
            replicas,
            report.closed(),
            report.tokens(),
            report.waiting(),
            dropped.rows()),
        () ->
            "restored "
                + (catalogOnly ? "the catalog with " : backup.orders() + " orders and ")
                + backup.products()
                + " products from "
                + backup.name()
                + " to "
                + data
                + " in "
                + BackupCommand.secondsSince(begin)
                + "; 'toyctl up && toyctl verify' starts and checks the store");
    return ExitCode.OK;
  }

  /**
   * Lists the sales that the restore drops, and records that the operator has received this list.
   */
  private void listDroppedSales(
      LossList list, List<RestorePoint> ends, BackupDirectory backups, Path data, ZoneId zone) {
    if (!list.sales().isEmpty()) {
      output.warn(
          "the restore drops " + list.summary() + list.save(data.resolve(DataWipe.DROPPED_SALES)));
      list.warnings().forEach(backups.warnings());
      RestorePoint last = LossList.last(ends);
      output.warn(
          "the list ends at "
              + TimeText.format(list.sales().completeUntil(last.state().timeMs()), zone)
              + ", with "
              + last.name()
              + "; later sales are in no backup");
    }
    long untilMs = which.untilMs().orElse(Long.MIN_VALUE);
    long early =
        list.sales().rows().stream()
            .filter(row -> Instant.parse(row.time()).toEpochMilli() <= untilMs)
            .count();
    if (early > 0) {
      output.warn(
          "the list has "
              + Plural.of(early, "line", "lines")
              + " from before --at, because no restore point has them without later changes. To"
              + " keep them, choose a later restore point, and undo its changes of products by"
              + " hand");
    }
    if (!list.sales().rows().isEmpty() && output.isVerbose()) {
      output.data(list.sales().rows(), list::table);
    }
    if (!ends.isEmpty()) {
      BackupCommand.notes(context).noteListed(ends, list.sales());
    }
  }

  private void announce(BackupFiles files) {
    output.progress("restoring " + BackupHistory.describe(files));
    if (files.manifest().format() == 1) {
      output.warn("this backup lacks the keys of product changes, so a repeated one happens again");
    }
  }
}
