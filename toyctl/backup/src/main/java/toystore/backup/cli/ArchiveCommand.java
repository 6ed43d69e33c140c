package toystore.backup.cli;

import static java.util.Objects.requireNonNullElse;
import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.Archiver;
import toystore.backup.BackupDirectory;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl archive …} */
@Command(
    name = "archive",
    description = "Moves old orders from the store to files, and checks these files.",
    synopsisSubcommandLabel = "(create | check)",
    subcommands = {ArchiveCommand.CreateCommand.class, ArchiveCommand.CheckCommand.class})
public final class ArchiveCommand {
  /** The option {@code --archive}, which selects the directory of the archive. */
  static final class Directory {
    @Option(
        names = "--archive",
        paramLabel = "DIR",
        description =
            "The directory that contains the archived orders (default: the name of the data"
                + " directory with '-archive', beside it).")
    private @Nullable Path path;

    BackupDirectory open(CommandContext context) {
      Path data = context.dataDirectory().toAbsolutePath().normalize();
      return new BackupDirectory(
          path == null ? data.resolveSibling(data.getFileName() + "-archive") : path,
          context.output()::warn);
    }
  }

  private static Archiver archiver(CommandContext context) {
    StoreConfig config = context.settings().load(OWN_PORTS);
    context.interruption().interruptThisThread();
    return new Archiver(
        config,
        context.dataDirectory(),
        context.clients().nodes(config),
        context.timeout(),
        context.output()::progress);
  }

  /** {@code toyctl archive create} */
  @Command(
      name = "create",
      description = {
        "Writes the orders to the archive, and drops the old ones from the running store.",
        "The store continues to sell, and still recognises the keys of archived orders. It drops"
            + " nothing before the archive was synced and read back. You can interrupt and repeat"
            + " the command.",
        "It stops before the first order that is still owed money, or has a valid ticket for a pool that is not over. A pool is over a week after its beginning."
      })
  public static final class CreateCommand extends ToyctlCommand {
    @Option(
        names = "--keep",
        required = true,
        paramLabel = "N",
        description = "The number of newest orders that stay in the store, at least 1.")
    private long keep;

    @Mixin private final Directory directory = new Directory();

    @Override
    public Integer call() throws IOException, InterruptedException {
      if (keep < 1) {
        throw usage("--keep", "must be at least 1");
      }
      Archiver.Result result = archiver(context).create(directory.open(context), keep);
      output.outcome(result, () -> text(result));
      return ExitCode.OK;
    }

    private String text(Archiver.Result result) {
      if (result.dropped() == 0) {
        return "nothing to archive: "
            + requireNonNullElse(result.kept(), "the store has no more orders than it should keep");
      }
      return "archived the orders "
          + (result.archived() - result.dropped())
          + " to "
          + (result.archived() - 1)
          + " in "
          + result.directory()
          + "; the store now begins with order "
          + result.archived()
          + (result.kept() == null ? "" : ", because " + result.kept());
    }
  }

  /** {@code toyctl archive check} */
  @Command(
      name = "check",
      description = {
        "Proves that the archive and the running store together contain every order.",
        "Recomputes the running hash from order 0 through the files of the archive to the first"
            + " order that the store still has."
      })
  public static final class CheckCommand extends ToyctlCommand {
    @Mixin private final Directory directory = new Directory();

    @Override
    public Integer call() throws IOException, InterruptedException {
      Archiver.Result result = archiver(context).check(directory.open(context));
      output.outcome(result, () -> text(result));
      return ExitCode.OK;
    }

    private static String text(Archiver.Result result) {
      if (result.archived() == 0) {
        return "the store has dropped no orders";
      }
      return "the archive "
          + result.directory()
          + " is correct: its running hash leads from order 0 to order "
          + result.archived()
          + ", the first order in the store";
    }
  }
}
