package toystore.backup.cli;

import static toystore.toyctl.cli.usage.ListedCommand.Task.PROTECT;

import java.util.List;
import picocli.CommandLine;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cli.usage.ListedCommand;

/** The commands that save and rescue data, and the comparison with the backups after a start. */
public final class BackupAddOn implements AddOn {
  @Override
  public List<ListedCommand> commands(CommandContext context) {
    return List.of(
        PROTECT.command(
            "backup",
            "Create, check and restore backups",
            () ->
                new CommandLine(new BackupCommand())
                    .addSubcommand(new BackupCommand.CreateCommand(context))
                    .addSubcommand(new FollowCommand(context))
                    .addSubcommand(new BackupCommand.ListCommand(context))
                    .addSubcommand(new BackupCommand.CheckCommand(context))
                    .addSubcommand(new CompareCommand(context))
                    .addSubcommand(new RestoreCommand(context))),
        PROTECT.command(
            "archive",
            "Move old orders to files",
            () ->
                new CommandLine(new ArchiveCommand())
                    .addSubcommand(new ArchiveCommand.CreateCommand(context))
                    .addSubcommand(new ArchiveCommand.CheckCommand(context))),
        PROTECT.command(
            "heal", "Rebuild a damaged node from the others", () -> new HealCommand(context)));
  }

  @Override
  public void afterUp(CommandContext context) throws InterruptedException {
    LossWatch.afterStart(context);
  }
}
