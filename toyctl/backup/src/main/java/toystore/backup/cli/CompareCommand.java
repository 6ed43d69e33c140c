package toystore.backup.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.MoneyRows;
import toystore.backup.SalesStop;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.text.FailureText;
import toystore.runtime.notes.BackupState;
import toystore.runtime.notes.LossNote;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl backup compare} */
@Command(
    name = "compare",
    description = {
      "Lists the sales that the backups have and the running store lacks.",
      "This happens if an older copy replaces the data directory. What a restore has listed"
          + " does not count. The exit code is 7 if something is missing. If a backup of this"
          + " store's own history has a lost order, refund, payout or call-off, the store stops"
          + " selling and refunding. Each new backup and the continuous backup compare too."
    })
public final class CompareCommand extends ToyctlCommand {
  @Mixin private final TargetOptions directory = new TargetOptions();

  @Option(
      names = "--accept",
      description =
          "Keep the store as it is, let it sell again, and end the warnings about this loss. The backups keep the sales. This also works if they are deleted.")
  private boolean accept;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var _ = context.settings().load(OWN_PORTS);
    context.interruption().interruptThisThread();
    BackupState state = BackupState.read(context.dataDirectory());
    LossNote noted = state.loss();
    directory.defaultTo(
        noted == null || noted.place().isEmpty() ? state.create().target() : noted.place());
    try {
      int code = directory.use(context, this::compare);
      var _ = accept && resumeSales();
      return code;
    } catch (IOException | ToyctlException e) {
      // The backups could not be compared. Even with --accept, keep the saved warning about the
      // lost sales, because the target may be unreachable only for a while. But the target may also
      // be gone for good, for example if the bucket was deleted or its credentials were revoked.
      // The command cannot distinguish the two cases, so it tells the user how to remove the
      // warning by hand.
      if (accept && noted != null) {
        output.warn(
            "the warning stays; if you have given up the target of its backups, delete "
                + LossNote.file(context.dataDirectory()));
      }
      try {
        if (accept && resumeSales()) {
          output.warn("the backups were not read: " + FailureText.reasonWithPath(e));
          return ExitCode.OK;
        }
      } catch (IOException unanswered) {
        e.addSuppressed(unanswered);
      }
      throw e;
    }
  }

  /**
   * Resumes the store's sales if they were stopped because of a loss, and returns whether they were
   * stopped. This works from any host, and does not need the backups that proved the loss.
   */
  private boolean resumeSales() throws IOException, InterruptedException {
    SalesStop stop = LossWatch.salesStop(context);
    boolean stopped = stop.state().stopped();
    if (stopped) {
      stop.accept(Long.MAX_VALUE);
      output.warn("the store sells again, and gives the numbers of lost orders to other buyers");
    }
    return stopped;
  }

  private int compare(BackupDirectory backups) throws IOException, InterruptedException {
    LossWatch watch = new LossWatch(context, backups, false);
    if (backups.all().isEmpty()
        && BackupCommand.notes(context).isUnmounted(backups.target().address())) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "backups in " + backups.path(),
          "this directory was on another disk, which is not mounted",
          "mount -a");
    }
    if (backups.all().isEmpty() && watch.noted() == null) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "no backup",
          backups.path()
              + " contains no backup"
              + (accept
                  ? ", and this host has no warning about it; on several hosts, run this command on each"
                  : ""),
          "toyctl backup compare --dir DIRECTORY");
    }
    LossWatch.Found found = watch.list(watch.ends());
    LossNote loss = watch.note(found, !accept && watch.stopIfProven(found));
    String gone = "the backups with the missing sales are no longer in " + backups.path();
    output.rows(
        MoneyRows.Row.class,
        found.list().sales().rows(),
        () ->
            loss == null
                ? "the store lacks no sale of its backups"
                : found.ends().isEmpty() ? "" : found.list().table(Integer.MAX_VALUE));
    if (!accept && LossWatch.salesStop(context).state().stopped()) {
      output.warn(WentBack.WHY);
    }
    if (loss == null) {
      return ExitCode.OK;
    }
    if (!accept) {
      output.warn(loss.sentence());
      if (found.ends().isEmpty()) {
        backups.warnings().accept(gone);
      }
      return ExitCode.VERIFICATION_FAILED;
    }
    watch.accept(found);
    if (found.ends().isEmpty()) {
      backups
          .warnings()
          .accept(
              gone
                  + ", so the warning has ended only on this host. If their disk is just not mounted, it returns with them");
      return ExitCode.OK;
    }
    found.list().warnings().forEach(backups.warnings());
    output.warn(
        "the store continues without "
            + found.list().summary()
            + ", and gives their order numbers to other buyers");
    output.warn(
        "unless the continuous backup runs, save this history now with 'toyctl backup create "
            + watch.targetOptions()
            + "'");
    return ExitCode.OK;
  }
}
