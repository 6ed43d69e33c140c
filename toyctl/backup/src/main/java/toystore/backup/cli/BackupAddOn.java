package toystore.backup.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;

import java.util.List;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;

/**
 * Adds the commands {@code backup}, {@code archive} and {@code heal} to toyctl. It also hooks into
 * {@code toyctl up}, to check whether the backups have sales that the started store lacks.
 */
public final class BackupAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands() {
    return List.of(
        PROTECT.command("backup", "Create, check and restore backups", BackupCommand.class),
        PROTECT.command("archive", "Move old orders to files", ArchiveCommand.class),
        PROTECT.command("heal", "Rebuild a damaged node from the others", HealCommand.class));
  }

  @Override
  public void beforeUp(CommandContext context) {
    LossWatch.beforeStart(context);
  }

  @Override
  public void afterUp(CommandContext context) throws InterruptedException {
    LossWatch.afterStart(context);
  }

  @Override
  public void endUp(CommandContext context) {
    LossWatch.endStart(context);
  }
}
