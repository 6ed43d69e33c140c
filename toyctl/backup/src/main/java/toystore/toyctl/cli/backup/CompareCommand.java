package toystore.toyctl.cli.backup;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.config.BackupState;
import toystore.config.LossNote;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.backup.BackupDirectory;
import toystore.toyctl.cluster.backup.LeftBehind;
import toystore.toyctl.cluster.backup.MoneyRows;

/** {@code toyctl backup compare} */
@Command(
    name = "compare",
    description = {
      "Lists the sales that the backups have and the running store lacks.",
      "This happens if an older copy replaces the data directory. What a restore has listed does not"
          + " count. The exit code is 7 if something is missing. Each new backup and the follower compare too."
    })
public final class CompareCommand implements Callable<Integer> {
  private final CommandContext context;

  @Mixin private final BackupPlace directory = new BackupPlace();

  @Option(
      names = "--accept",
      description =
          "Keep the store as it is, and end the warnings about this loss. The backups keep the sales.")
  private boolean accept;

  public CompareCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var _ = context.settings(OWN_PORTS);
    context.interruption().interruptThisThread();
    directory.defaultTo(BackupState.read(context.dataDirectory()).create().place());
    return directory.use(context, this::compare);
  }

  private int compare(BackupDirectory place) throws IOException, InterruptedException {
    if (place.all().isEmpty()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no backup",
          place.path() + " contains no backup",
          "toyctl backup compare --dir DIRECTORY");
    }
    LossWatch watch = new LossWatch(context, place, false);
    LossWatch.Found found = watch.list(watch.ends());
    LossNote loss = watch.note(found);
    context
        .output()
        .rows(
            MoneyRows.Row.class,
            found.list().sales().rows(),
            () ->
                loss == null
                    ? "the store lacks no sale of its backups"
                    : found.list().table(Integer.MAX_VALUE));
    if (loss == null) {
      return ExitCode.OK;
    }
    if (!accept) {
      context.output().warn(loss.sentence());
      return ExitCode.VERIFICATION_FAILED;
    }
    new LeftBehind(place).accept(found.ends());
    watch.forget();
    found.list().warnings().forEach(place.warnings());
    context
        .output()
        .warn(
            "the store continues without "
                + found.list().summary()
                + ", and gives their order numbers to other buyers");
    context
        .output()
        .warn(
            "unless a follower runs, save this history now with 'toyctl backup create "
                + watch.placeOptions()
                + "'");
    return ExitCode.OK;
  }
}
