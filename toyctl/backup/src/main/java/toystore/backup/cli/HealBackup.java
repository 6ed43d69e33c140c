package toystore.backup.cli;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.NoBackupException;
import toystore.backup.RestorePointChoice;
import toystore.internal.call.CatalogCalls;
import toystore.internal.call.Encoded;
import toystore.internal.codec.Json;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.time.Deadline;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.Rescues;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.verify.StockReader;

/**
 * The options of {@code toyctl heal} that select a backup. A heal uses a backup only if the damaged
 * replica is the only member of its group.
 */
final class HealBackup {
  /**
   * Runs the heal and returns its exit code. The argument is the backup to use, or null to heal
   * without a backup.
   */
  interface Heal {
    int with(@Nullable BackupFiles backup) throws IOException, InterruptedException;
  }

  @Mixin private final TargetOptions directory = new TargetOptions();

  @Option(
      names = "--backup",
      paramLabel = "NAME",
      description =
          "The name or path of a backup or a restore point (default: the newest restore point).")
  private @Nullable String backupName;

  @Option(
      names = "--no-backup",
      description = "Use only the store's own files, even if a backup has more.")
  private boolean noBackup;

  int use(CommandContext context, StoreConfig config, Node replica, Heal heal)
      throws IOException, InterruptedException {
    boolean named = directory.isNamed() || backupName != null;
    if (noBackup || config.nodes(replica.role()).size() > 1) {
      if (named) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--dir and --backup",
            noBackup
                ? "they contradict --no-backup"
                : replica.name() + " gets its data from the other replicas",
            "toyctl heal " + replica.name());
      }
      return heal.with(null);
    }
    directory.defaultTo(BackupState.read(context.dataDirectory()).create().target());
    return directory.use(
        context,
        backups ->
            heal.with(
                find(
                    context,
                    backups,
                    named,
                    new Rescues(config, context.dataDirectory()).healsBothGroups())));
  }

  /**
   * Returns the backup for the heal. Returns null, with a warning, if the user has named no backup
   * and the default target is empty or unreadable.
   *
   * @param named whether the user has named a target or a backup, in which case every failure is an
   *     error
   * @param givesRows whether the heal may take orders and journal records from the backup. If so,
   *     it is also an error if it is unclear which backup is the right one
   */
  private @Nullable BackupFiles find(
      CommandContext context, BackupDirectory backups, boolean named, boolean givesRows)
      throws InterruptedException {
    try {
      BackupFiles backup =
          backupName != null
              ? backups.find(backupName)
              : new RestorePointChoice(backups)
                  .newestOrOwn(
                      BackupNotes.ofCreate(context.dataDirectory(), backups.warnings()), "using");
      context.output().progress("comparing with the backup of " + backup.manifest().created());
      return backup;
    } catch (ToyctlException e) {
      if (named
          || (givesRows && e.exitCode() != ExitCode.FAILED && !(e instanceof NoBackupException))) {
        throw new ToyctlException(
            e.exitCode(), e.what(), e.why() + ". " + Rescues.OTHER_BACKUP, "toyctl heal --help", e);
      }
      backups.warnings().accept("healing without a backup, which --dir can name: " + e.why());
      return null;
    }
  }

  /**
   * Warns if the backup has changes of products that the healed catalog lacks. A heal cannot take
   * these changes from the backup. Unlike orders, they have no hash chain, so it cannot verify that
   * they continue the catalog's own data. Only a restore of the catalog brings them back.
   */
  static void compareCatalog(CommandContext context, StoreConfig config, BackupFiles backup)
      throws IOException, InterruptedException {
    long saved = backup.manifest().changes().count();
    if (saved == 0) {
      return;
    }
    // Ask the catalog for the backup's last change. Changes are numbered from 0, so that change has
    // the number saved - 1, and is the first change after saved - 2.
    Encoded<?> last =
        new StockReader(config, context.clients().nodes(config))
            .ask(
                CatalogCalls.PRODUCT_CHANGES.with(new CatalogCalls.ChangesAfter(saved - 2, 1)),
                Deadline.in(context.timeout()));
    if (last == null) {
      context.output().warn("the catalog does not answer, so it was not compared with the backup");
    } else if (Json.tree(last.bytes()).path("data").isEmpty()) {
      context
          .output()
          .warn(
              "the backup has changes of products that the catalog has lost. Restore the catalog alone, which keeps all orders");
      // Put the name of this backup into the suggested restore command. Without a name, the command
      // would restore the newest restore point. A continuous backup will soon save the healed
      // catalog, so the newest restore point will lack these changes too.
      context
          .output()
          .hint(
              new Rescues(config, context.dataDirectory())
                      .restore(config.nodes(Role.CATALOG).getFirst())
                  + " "
                  + ShellWord.quoted(BackupDirectory.name(backup)));
    }
  }
}
