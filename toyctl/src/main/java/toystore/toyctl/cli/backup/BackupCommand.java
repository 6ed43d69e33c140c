package toystore.toyctl.cli.backup;

import static java.util.Objects.requireNonNullElse;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_DIRECTORY;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.config.StoreConfig;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.BackupManifest;
import toystore.protocol.journal.RestoreEffects;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.DurationConverter;
import toystore.toyctl.cli.context.RestoreReport;
import toystore.toyctl.cli.run.UpCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.backup.BackupCheck;
import toystore.toyctl.cluster.backup.BackupCreator;
import toystore.toyctl.cluster.backup.BackupDirectory;
import toystore.toyctl.cluster.backup.BackupHistory;
import toystore.toyctl.cluster.backup.BackupNotes;
import toystore.toyctl.cluster.backup.BackupRestorer;
import toystore.toyctl.cluster.backup.BackupRetention;
import toystore.toyctl.cluster.backup.BackupSettings;
import toystore.toyctl.cluster.nodes.NodeClient;
import toystore.toyctl.cluster.recovery.ReplicaCopies;
import toystore.toyctl.cluster.verify.VerifyReport;

/** {@code toyctl backup …} */
@Command(
    name = "backup",
    description = "Creates, lists, checks and restores backups of a store.",
    synopsisSubcommandLabel = "(create | list | check | restore)")
public final class BackupCommand {
  /** Selects the directory that contains the backups. */
  static final class Directory {
    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description =
            "The directory that contains the backups (default: the name of the data directory with"
                + " '-backups', beside it).")
    private @Nullable Path path;

    BackupDirectory open(CommandContext context) {
      Path data = context.dataDirectory().toAbsolutePath().normalize();
      return new BackupDirectory(
          path == null ? data.resolveSibling(data.getFileName() + "-backups") : path,
          context.output()::warn);
    }
  }

  private static final String WHICH =
      "The name or path of the backup (default: the newest one, if it contains all others).";

  /** The JSON output for one backup. */
  record Backup(
      String name,
      String directory,
      String created,
      String store,
      long orders,
      long products,
      @Nullable String storeId) {
    static Backup of(BackupFiles files) {
      BackupManifest manifest = files.manifest();
      return new Backup(
          BackupDirectory.name(files),
          files.directory().toString(),
          manifest.created(),
          manifest.store(),
          manifest.orders().count(),
          manifest.products().count(),
          BackupHistory.storeId(files));
    }

    String content() {
      return orders + " orders and " + products + " products";
    }
  }

  private static BackupNotes notes(CommandContext context) {
    return BackupNotes.ofCreate(context.dataDirectory(), context.output()::warn);
  }

  private static String secondsSince(long beginNanos) {
    return UpCommand.tenths(Duration.ofNanos(System.nanoTime() - beginNanos)) + " s";
  }

  /** {@code toyctl backup create} */
  @Command(
      name = "create",
      description = {
        "Creates a backup of the running store.",
        "The store continues to sell. The backup contains all orders up to one moment, and the"
            + " stock after exactly these orders, and the settings, but no keys. Orders that an earlier backup in the same"
            + " directory contains are checked and reused. Nevertheless, each backup is complete: you"
            + " can delete the others.",
        "Keep it secret, because the codes of all tickets can be computed from it."
      })
  public static final class CreateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private final Directory directory = new Directory();

    @Mixin private final ArchiveCommand.Directory archive = new ArchiveCommand.Directory();

    @Option(
        names = "--stopped",
        description =
            "Use the stopped replicas of this host instead of a running store. They are copied to the directory of the backups meanwhile, and stay unchanged.")
    private boolean stopped;

    @Option(
        names = "--keep-for",
        paramLabel = "DURATION",
        converter = DurationConverter.class,
        description =
            "Delete the backups that are older than this, such as 30d: afterwards, or first if the"
                + " disk is full. Those stay that you have renamed, or that have orders which the new one lacks.")
    private @Nullable Duration keepFor;

    @Option(
        names = "--keep-at-least",
        paramLabel = "N",
        description =
            "The number of intact backups that --keep-for leaves, however old they are (default: "
                + BackupRetention.MINIMUM
                + ").")
    private @Nullable Integer minimum;

    public CreateCommand(CommandContext context) {
      this.context = context;
    }

    private @Nullable BackupRetention retention() {
      if (minimum != null && (minimum < 1 || keepFor == null)) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--keep-at-least",
            minimum < 1 ? "must be at least 1" : "needs --keep-for",
            "toyctl backup create --help");
      }
      return keepFor == null
          ? null
          : new BackupRetention(
              directory.open(context),
              keepFor,
              requireNonNullElse(minimum, BackupRetention.MINIMUM),
              context.output()::progress);
    }

    private BackupFiles create(StoreConfig source, StoreConfig original)
        throws IOException, InterruptedException {
      NodeClient client = context.nodeClient(source);
      BackupCreator creator =
          new BackupCreator(
              source,
              client,
              context.timeout(),
              BackupCreator.ORDERS_PER_FILE,
              context.output()::progress);
      BackupDirectory place = directory.open(context);
      BackupRetention retention = retention();
      while (true) {
        try {
          return creator.create(place, archive.open(context), original);
        } catch (BackupDirectory.FullException e) {
          if (retention == null || !retention.makeRoom(source, client, context.timeout())) {
            throw new ToyctlException(
                ExitCode.FAILED,
                "the disk is full",
                e.getMessage()
                    + "; free some space, or let --keep-for and --keep-at-least delete more",
                "toyctl backup list --dir " + ShellWord.quoted(place.path()),
                e);
          }
        }
      }
    }

    /** Notes nothing, because a stopped host can be far behind the store. */
    private BackupFiles ofStopped(StoreConfig config) throws IOException, InterruptedException {
      return new ReplicaCopies(
              config,
              context.dataDirectory(),
              context.distribution(),
              context.output()::progress,
              context.output()::warn)
          .use(mounted(), context.timeout(), copies -> create(copies, config));
    }

    private BackupFiles ofRunning(StoreConfig config) throws IOException, InterruptedException {
      BackupFiles files =
          notes(context)
              .attempt(
                  () -> {
                    var _ = mounted();
                    return create(config, config);
                  });
      notes(context).succeeded(files);
      return files;
    }

    private Path mounted() {
      Path path = directory.open(context).path();
      notes(context).requireMounted(path);
      return path;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      long begin = System.nanoTime();
      BackupRetention retention = retention();
      StoreConfig config = context.settings(OWN_PORTS);
      context.interruption().interruptThisThread();
      BackupFiles files = stopped ? ofStopped(config) : ofRunning(config);
      Backup backup = Backup.of(files);
      context
          .output()
          .outcome(
              backup,
              () ->
                  "created the backup "
                      + backup.directory()
                      + " with "
                      + backup.content()
                      + " in "
                      + secondsSince(begin));
      if (retention != null) {
        retention.deleteAfter(files);
      }
      if (config.security().encrypted()) {
        context
            .output()
            .progress(
                "the backup has no keys; keep a copy of "
                    + config.security().certificates()
                    + " elsewhere, above all of ca-key.pem and ca.pem");
      }
      return ExitCode.OK;
    }
  }

  /** {@code toyctl backup list} */
  @Command(name = "list", description = "Lists the backups, the oldest first.")
  public static final class ListCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private final Directory directory = new Directory();

    public ListCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException {
      BackupDirectory place = directory.open(context);
      List<Backup> backups = place.all().stream().map(Backup::of).toList();
      if (backups.isEmpty() && context.output().isForPeople()) {
        context.output().warn(place.path() + " has no backups; --dir names another directory");
      }
      TextTable table = new TextTable("NAME", "CREATED", "STORE", "ORDERS", "PRODUCTS", "STORE ID");
      for (Backup backup : backups) {
        table.row(
            backup.name(),
            backup.created(),
            backup.store(),
            backup.orders(),
            backup.products(),
            backup.storeId());
      }
      context.output().rows(Backup.class, backups, table::render);
      return ExitCode.OK;
    }
  }

  /** {@code toyctl backup check} */
  @Command(
      name = "check",
      description = {
        "Checks that a backup can be restored.",
        "Restores the backup to a temporary directory, starts this store on free ports, verifies"
            + " it, compares it with the backup, and deletes it. It stops before that directory's disk is full.",
        "Without NAME, a failed check of this host's backups shows in status and raises an alert."
      })
  public static final class CheckCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = WHICH)
    private @Nullable String name;

    @Mixin private final Directory directory = new Directory();

    @Option(
        names = "--temp-dir",
        paramLabel = "DIR",
        description =
            "Where to put the restored store (default: the system's temporary directory).")
    private Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

    public CheckCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. */
    record Checked(Backup backup, VerifyReport report) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      context.interruption().interruptThisThread();
      BackupDirectory place = directory.open(context);
      // A mistyped directory, or a look at an old backup, must neither raise nor end an alert.
      if (name == null && notes(context).uses(place.path())) {
        BackupNotes notes = BackupNotes.ofCheck(context.dataDirectory(), context.output()::warn);
        notes.succeeded(notes.attempt(() -> check(newest(place))));
      } else {
        var _ = check(place.find(name));
      }
      return ExitCode.OK;
    }

    /** Backups of another store, or from before a restore, must not end the weekly check. */
    private BackupFiles newest(BackupDirectory place) throws InterruptedException {
      try {
        return place.find(null);
      } catch (ToyctlException e) {
        String own = notes(context).lastIn(place.path());
        if (own == null || !BackupFiles.exist(Path.of(own))) {
          throw e;
        }
        context
            .output()
            .warn("checking this store's last backup; a restore would stop, because " + e.why());
        return place.find(own);
      }
    }

    private BackupFiles check(BackupFiles files) throws IOException, InterruptedException {
      long begin = System.nanoTime();
      VerifyReport report =
          new BackupCheck(context.distribution(), context.timeout()).check(files, temporary);
      Backup backup = Backup.of(files);
      context
          .output()
          .outcome(
              new Checked(backup, report),
              () ->
                  "the backup "
                      + BackupHistory.describe(files)
                      + " is correct: a store with "
                      + backup.content()
                      + " was restored and verified in "
                      + secondsSince(begin));
      return files;
    }
  }

  /** {@code toyctl backup restore} */
  @Command(
      name = "restore",
      description = {
        "Creates the files of a store from a backup.",
        "The data directory must be empty or not exist. The store gets the settings of the backup,"
            + " unless --config names others. The command starts no nodes.",
        "Admissions, replacements of tickets and cancellations after the backup are lost, so such"
            + " codes work again. A backup from before the store's secret changes all codes."
      })
  public static final class RestoreCommand implements Callable<Integer> {
    private static final String CHANGES_LOST =
        "changes of products after the backup are lost; repeat them, above all prices, limits and --restock never, and changes of pools and sale times";

    private final CommandContext context;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = WHICH)
    private @Nullable String name;

    @Option(
        names = "--catalog",
        description =
            "Restore only the catalog of the store in the data directory, because its files are"
                + " lost. The catalog then corrects its stock by the orders.")
    private boolean catalogOnly;

    @Mixin private final Directory directory = new Directory();

    public RestoreCommand(CommandContext context) {
      this.context = context;
    }

    /** The JSON output. A restore of the catalog closes no checkouts and changes no tokens. */
    record Restored(
        Backup backup,
        String data,
        List<String> replicas,
        List<RestoreEffects.Reservation> closedCheckouts,
        List<String> tokens,
        long endedWaiting) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      long begin = System.nanoTime();
      Path data = context.dataDirectory();
      context.interruption().interruptThisThread();
      BackupFiles files;
      List<String> replicas;
      RestoreReport report;
      if (catalogOnly) {
        StoreConfig config = context.settings(OWN_DIRECTORY, OWN_PORTS);
        BackupRestorer restorer =
            new BackupRestorer(config, context.configFile(), context.distribution());
        NodeClient client = context.nodeClient(config);
        files = directory.open(context).find(name, restorer.ownBackups(client, context.timeout()));
        announce(files);
        replicas = restorer.restoreCatalog(files, data, client, context.timeout());
        report = new RestoreReport(List.of(), 0, List.of(), List.of(CHANGES_LOST));
      } else {
        files = directory.open(context).find(name);
        announce(files);
        Path settings =
            BackupSettings.forRestore(files, context.configFile(), context.output()::warn);
        StoreConfig config = context.newStore(settings);
        report =
            RestoreReport.of(
                files.restoreEffects(),
                files.manifest().orders().count(),
                config,
                "after the backup");
        replicas =
            new BackupRestorer(config, settings, context.distribution()).restore(files, data);
        notes(context).succeeded(files);
      }
      report.print(context.output());
      Backup backup = Backup.of(files);
      context
          .output()
          .outcome(
              new Restored(
                  backup,
                  data.toString(),
                  replicas,
                  report.closed(),
                  report.tokens(),
                  report.waiting()),
              () ->
                  "restored "
                      + (catalogOnly ? "the catalog with " : backup.orders() + " orders and ")
                      + backup.products()
                      + " products from "
                      + backup.name()
                      + " to "
                      + data
                      + " in "
                      + secondsSince(begin)
                      + "; 'toyctl up && toyctl verify' starts and checks the store");
      return ExitCode.OK;
    }

    private void announce(BackupFiles files) {
      context.output().progress("restoring " + BackupHistory.describe(files));
      if (files.manifest().format() == 1) {
        context
            .output()
            .warn("this backup lacks the keys of product changes, so a repeated one happens again");
      }
    }
  }
}
