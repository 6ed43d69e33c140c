package toystore.backup.cli;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupCreator;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupMarks;
import toystore.backup.BackupNotes;
import toystore.backup.BackupRetention;
import toystore.backup.targets.FolderTarget;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The options and the steps that {@code backup create} and {@code backup follow} share for making a
 * full backup.
 */
final class BackupMaking {
  @Mixin private final ArchiveCommand.Directory archive = new ArchiveCommand.Directory();

  @Option(
      names = "--keep-for",
      paramLabel = "DURATION",
      converter = KeepFor.Converter.class,
      description =
          "Delete the backups whose newest restore point is older than this, such as 30d:"
              + " after a new one, or first if the disk is full. Those stay that you have"
              + " renamed, or that have orders which the new one lacks. 1m to 120m can mean"
              + " minutes or months, so they count as months, with a warning. 0 can mean for"
              + " ever, so it deletes nothing, with a warning.")
  private @Nullable KeepFor keepFor;

  @Option(
      names = "--keep-at-least",
      paramLabel = "N",
      description =
          "The number of intact backups that --keep-for leaves, however old they are (default: "
              + BackupRetention.MINIMUM
              + ").")
  private @Nullable Integer minimum;

  void requireValid() {
    if (minimum != null && (minimum < 1 || keepFor == null)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--keep-at-least",
          minimum < 1 ? "must be at least 1" : "needs --keep-for",
          "toyctl backup create --help");
    }
  }

  private @Nullable BackupRetention retention(CommandContext context, BackupDirectory directory) {
    if (keepFor != null && keepFor.doubt() != null) {
      directory.warnings().accept(keepFor.doubt());
    }
    if (keepFor == null || keepFor.age().isZero()) {
      return null;
    }
    return new BackupRetention(
        directory,
        keepFor.age(),
        requireNonNullElse(minimum, BackupRetention.MINIMUM),
        context.output()::progress);
  }

  /**
   * Runs work that makes a backup, and records its success or failure for {@code toyctl status} and
   * the alerts.
   */
  static BackupFiles recordingOutcome(
      CommandContext context, BackupDirectory directory, BackupNotes.Work<BackupFiles> work)
      throws IOException, InterruptedException {
    BackupNotes notes = BackupCommand.notes(context);
    BackupFiles files =
        notes.attempt(() -> {
          notes.requireMounted(directory.target().address());
          return work.run();
        });
    notes.succeeded(directory, files);
    try {
      BackupMarks.noteOrigin(directory, files, context.dataDirectory());
    } catch (IOException | ToyctlException e) {
      directory.warnings().accept("the backup lacks its origin: " + FailureText.reasonWithPath(e));
    }
    return files;
  }

  /**
   * Creates a full backup of the running store {@code source}. That store can be a temporary copy
   * of the stopped store {@code original}; see {@link BackupCreator#create}.
   */
  BackupFiles create(
      CommandContext context,
      BackupDirectory directory,
      StoreConfig source,
      StoreConfig original,
      long committedIndex)
      throws IOException, InterruptedException {
    BackupCreator creator =
        new BackupCreator(
            source,
            context.clients().nodes(source),
            context.timeout(),
            BackupCreator.ORDERS_PER_FILE,
            context.output()::progress);
    context.output().describeProgress(creator::progress);
    return withRoom(
        context,
        directory,
        source,
        () -> creator.create(directory, archive.open(context), original, committedIndex));
  }

  /**
   * Runs work that makes a backup. If it fails because the disk is full, deletes the expired
   * backups and tries again.
   */
  BackupFiles withRoom(
      CommandContext context,
      BackupDirectory directory,
      StoreConfig store,
      BackupNotes.Work<BackupFiles> work)
      throws IOException, InterruptedException {
    while (true) {
      try {
        return work.run();
      } catch (BackupDirectory.FullException e) {
        if (!makeRoom(context, directory, store)) {
          throw new ToyctlException(
              ExitCode.FAILED,
              "the disk is full",
              e.getMessage()
                  + (directory.target() instanceof FolderTarget
                      ? "; free some space, or let --keep-for and --keep-at-least delete more"
                      : "; name another --temp-dir"),
              "toyctl backup list --dir " + ShellWord.quoted(directory.shown(directory.path())),
              e);
        }
      }
    }
  }

  /**
   * Deletes the expired backups, and returns whether it deleted any. Does nothing if the target is
   * a bucket.
   */
  boolean makeRoom(CommandContext context, BackupDirectory directory, StoreConfig store)
      throws IOException, InterruptedException {
    BackupRetention retention = retention(context, directory);
    return retention != null
        && directory.target() instanceof FolderTarget
        && retention.makeRoom(store, context.clients().nodes(store), context.timeout());
  }

  void deleteOld(CommandContext context, BackupDirectory directory, BackupFiles created)
      throws IOException {
    BackupRetention retention = retention(context, directory);
    if (retention != null) {
      retention.deleteAfter(created);
    }
  }
}
