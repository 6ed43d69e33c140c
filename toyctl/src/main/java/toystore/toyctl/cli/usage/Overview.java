package toystore.toyctl.cli.usage;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;
import toystore.toyctl.cli.context.Hints;

/**
 * The first section of {@code toyctl --help}: three examples, followed by the commands grouped by
 * task.
 */
public record Overview(List<ListedCommand> commands) implements IHelpSectionRenderer {
  private static final String SECTION = "overview";

  /** Inserts this overview before the options, and removes Picocli's own list of commands. */
  public void replaceListIn(UsageMessageSpec usage) {
    List<String> sections = new ArrayList<>(usage.sectionKeys());
    sections.removeAll(List.of(SECTION_KEY_COMMAND_LIST_HEADING, SECTION_KEY_COMMAND_LIST));
    sections.add(sections.indexOf(SECTION_KEY_DESCRIPTION) + 1, SECTION);
    usage.sectionKeys(sections).sectionMap().put(SECTION, this);
  }

  @Override
  public String render(Help help) {
    String examples =
        """

        Examples:
          %1$s up            start a store on this computer
          %1$s buy Tux 1     buy from it
          %1$s help backup   read about one command
        """
            .formatted(Hints.program());
    StringBuilder text = new StringBuilder(examples);
    for (ListedCommand.Task task : ListedCommand.Task.values()) {
      List<String> lines =
          commands.stream()
              .filter(command -> command.task() == task && !command.summary().isEmpty())
              .map(command -> "  %-12s%s\n".formatted(command.name(), command.summary()))
              .toList();
      if (!lines.isEmpty()) {
        text.append('\n').append(task.heading).append(":\n").append(String.join("", lines));
      }
    }
    return text.append("\nOptions of all commands:\n").toString();
  }
}
