package toystore.toyctl.cli.usage;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Lists the commands that a user can call. */
final class Subcommands {
  private Subcommands() {}

  /** The names of the commands that the help lists. */
  static List<String> visible(CommandLine command) {
    return command.getSubcommands().entrySet().stream()
        .filter(entry -> !entry.getValue().getCommandSpec().usageMessage().hidden())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The commands that the help lists. */
  static List<CommandLine> visibleCommands(CommandLine command) {
    return command.getSubcommands().values().stream()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .toList();
  }
}
