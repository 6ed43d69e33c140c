package toystore.backup.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupCheck;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupHistory;
import toystore.backup.BackupNotes;
import toystore.backup.Increments;
import toystore.backup.RestorePoint;
import toystore.backup.RestorePointChoice;
import toystore.backup.recovery.ReplicaCopies;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.BackupManifest;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cli.run.UpCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.verify.VerifyReport;

/** {@code toyctl backup …} */
@Command(
    name = "backup",
    description = "Creates, continues, lists, checks, compares and restores backups of a store.",
    synopsisSubcommandLabel = "(create | follow | list | check | compare | restore)",
    subcommands = {
      BackupCommand.CreateCommand.class,
      FollowCommand.class,
      BackupCommand.ListCommand.class,
      BackupCommand.CheckCommand.class,
      CompareCommand.class,
      RestoreCommand.class
    })
public final class BackupCommand {
  /**
   * The JSON output for one backup.
   *
   * @param newest the name of the backup's newest restore point
   * @param until the time of that restore point
   */
  record Backup(
      String name,
      String directory,
      String created,
      String store,
      long orders,
      long products,
      @Nullable String storeId,
      String newest,
      String until,
      long newestOrders) {
    static Backup of(BackupDirectory backupDirectory, BackupFiles files) {
      return of(backupDirectory, RestorePoint.of(files));
    }

    static Backup of(BackupDirectory backupDirectory, RestorePoint newest) {
      BackupFiles files = newest.backup();
      BackupManifest manifest = files.manifest();
      return new Backup(
          BackupDirectory.name(files),
          backupDirectory.shown(files.directory()),
          manifest.created(),
          manifest.store(),
          manifest.orders().count(),
          manifest.products().count(),
          BackupHistory.storeId(files),
          newest.name(),
          newest.time(),
          newest.head().orders());
    }

    String content() {
      return orders + " orders and " + products + " products";
    }
  }

  static BackupNotes notes(CommandContext context) {
    return BackupNotes.ofCreate(context.dataDirectory(), context.output()::warn);
  }

  static String secondsSince(long beginNanos) {
    return UpCommand.tenths(Duration.ofNanos(System.nanoTime() - beginNanos)) + " s";
  }

  /** {@code toyctl backup create} */
  @Command(
      name = "create",
      description = {
        "Creates a backup of the running store.",
        "The store continues to sell. The backup contains all orders up to one point in"
            + " time, the stock after exactly these orders, and the settings, but no private"
            + " keys. Rows that an earlier backup in the same directory contains are checked and"
            + " reused. Nevertheless, each backup is complete: you can delete the others.",
        "Keep it secret, because the codes of all tickets can be computed from it."
      })
  public static final class CreateCommand extends ToyctlCommand {
    @Mixin private final TargetOptions directory = new TargetOptions();

    @Mixin private final BackupMaking making = new BackupMaking();

    @Option(
        names = "--stopped",
        description =
            "Use the stopped replicas of this host instead of a running store. They are copied to the directory of the backups meanwhile, and stay unchanged.")
    private boolean stopped;

    /**
     * Creates a backup from copies of this host's stopped replicas. It is not recorded as a
     * successful backup for {@code status} and the alerts, because a stopped host can be far behind
     * the store.
     */
    private BackupFiles ofStopped(BackupDirectory backupDirectory, StoreConfig config)
        throws IOException, InterruptedException {
      notes(context).requireMounted(backupDirectory.target().address());
      return new ReplicaCopies(
              config,
              context.dataDirectory(),
              context.distribution(),
              output::progress,
              output::warn)
          .use(
              backupDirectory.path(),
              context.timeout(),
              (copies, committedIndex) ->
                  making.create(context, backupDirectory, copies, config, committedIndex));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      making.requireValid();
      return directory.use(context, this::create);
    }

    private int create(BackupDirectory backupDirectory) throws IOException, InterruptedException {
      long begin = System.nanoTime();
      StoreConfig config = context.settings().load(OWN_PORTS);
      context.interruption().interruptThisThread();
      BackupFiles files =
          stopped
              ? ofStopped(backupDirectory, config)
              : BackupMaking.recordingOutcome(
                  context,
                  backupDirectory,
                  () -> making.create(context, backupDirectory, config, config, Long.MAX_VALUE));
      Backup backup = Backup.of(backupDirectory, files);
      output.outcome(
          backup,
          () ->
              "created the backup "
                  + backup.directory()
                  + " with "
                  + backup.content()
                  + " in "
                  + secondsSince(begin));
      if (!stopped) {
        var _ = new LossWatch(context, backupDirectory, true).warn(output::warn);
      }
      making.deleteOld(context, backupDirectory, files);
      if (config.security().encrypted()) {
        output.progress(
            "the backup has no keys; keep a copy of "
                + config.security().certificates()
                + " elsewhere, above all of ca-key.pem and ca.pem");
      }
      return ExitCode.OK;
    }
  }

  /** {@code toyctl backup list} */
  @Command(
      name = "list",
      description =
          "Lists the backups, the oldest first, with the times that each one can restore.")
  public static final class ListCommand extends ToyctlCommand {
    @Mixin private final TargetOptions directory = new TargetOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
      return directory.use(context, this::list);
    }

    private int list(BackupDirectory backupDirectory) throws IOException {
      List<Backup> backups = new ArrayList<>();
      for (BackupFiles backup : backupDirectory.all()) {
        backups.add(Backup.of(backupDirectory, new Increments(backupDirectory, backup).newest()));
      }
      if (backups.isEmpty() && output.isForPeople()) {
        backupDirectory
            .warnings()
            .accept(backupDirectory.path() + " has no backups; --dir names another directory");
      }
      TextTable table =
          new TextTable(
              "NAME",
              "CREATED",
              "STORE",
              "ORDERS",
              "PRODUCTS",
              "STORE ID",
              "UNTIL",
              "NEWEST RESTORE POINT",
              "ITS ORDERS");
      for (Backup backup : backups) {
        table.row(
            backup.name(),
            backup.created(),
            backup.store(),
            backup.orders(),
            backup.products(),
            backup.storeId(),
            backup.until(),
            backup.newest(),
            backup.newestOrders());
      }
      output.rows(Backup.class, backups, table::render);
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
        "Without NAME and --at, a failed check of this host's backups shows in status and raises an alert."
      })
  public static final class CheckCommand extends ToyctlCommand {
    @Mixin private final RestorePointOption which = new RestorePointOption();

    @Mixin private final TargetOptions directory = new TargetOptions();

    /** The JSON output. */
    record Checked(Backup backup, VerifyReport report) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
      context.interruption().interruptThisThread();
      return directory.use(context, this::check);
    }

    private int check(BackupDirectory backupDirectory) throws IOException, InterruptedException {
      // Record the result for status and the alerts only if this checks the newest restore point in
      // a target that this host uses. A mistyped directory, or the check of an old backup, must
      // neither raise nor clear an alert.
      if (which.isNewest() && notes(context).uses(backupDirectory.target().address())) {
        BackupNotes notes = BackupNotes.ofCheck(context.dataDirectory(), output::warn);
        notes.succeeded(
            backupDirectory,
            notes.attempt(() ->
                check(
                    backupDirectory,
                    new RestorePointChoice(backupDirectory)
                        .newestOrOwn(notes(context), "checking"))));
      } else {
        var _ = check(backupDirectory, which.choose(context, backupDirectory, all -> all).files());
      }
      return ExitCode.OK;
    }

    private BackupFiles check(BackupDirectory backupDirectory, BackupFiles files)
        throws IOException, InterruptedException {
      long begin = System.nanoTime();
      BackupCheck check = new BackupCheck(context.distribution(), context.timeout());
      output.describeProgress(check::progress);
      VerifyReport report = check.check(files, directory.temporary());
      Backup backup = Backup.of(backupDirectory, files);
      output.outcome(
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
}
