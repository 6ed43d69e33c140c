package toystore.toyctl.cli.usage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the completion script for the shell fish. Picocli has none for this shell. */
final class FishCompletion {
  private final String program;
  private final List<String> lines = new ArrayList<>();

  private FishCompletion(String program) {
    this.program = program;
    lines.add("complete -c " + program + " -f");
  }

  static String script(CommandLine toyctl) {
    FishCompletion script = new FishCompletion(toyctl.getCommandName());
    script.addCommand(toyctl, "true");
    return String.join("\n", script.lines);
  }

  /**
   * Adds the completions for the subcommands, options and parameters of a command.
   *
   * @param inCommand a condition in fish syntax that is true if the user has typed this command
   */
  private void addCommand(CommandLine command, String inCommand) {
    CommandSpec spec = command.getCommandSpec();
    for (OptionSpec option : spec.options()) {
      boolean isGlobal =
          spec.parent() != null && spec.root().findOption(option.longestName()) != null;
      if (!option.hidden() && !isGlobal) {
        addOption(option, inCommand);
      }
    }
    if (spec.positionalParameters().stream().anyMatch(arg -> arg.type() == Path.class)) {
      add(inCommand, "-F", null);
    }
    spec.positionalParameters().stream()
        .map(FishCompletion::candidates)
        .filter(words -> !words.isEmpty())
        .forEach(words -> add(inCommand, "-a " + quoted(words), null));
    String noSubcommand = inCommand + notTyped(Subcommands.visible(command));
    for (CommandLine subcommand : Subcommands.visibleCommands(command)) {
      String name = subcommand.getCommandName();
      add(noSubcommand, "-a " + name, description(subcommand.getCommandSpec()));
      // Fish's condition only tests whether a word occurs somewhere on the command line. So it
      // would mistake 'toyctl backup check' for 'toyctl check', and offer the wrong options. To
      // prevent this, find the sibling commands (here 'backup') that have a subcommand with this
      // name, and require that the user has typed none of them.
      List<String> groups =
          Subcommands.visibleCommands(command).stream()
              .filter(other -> other.getSubcommands().containsKey(name))
              .map(CommandLine::getCommandName)
              .toList();
      addCommand(
          subcommand, inCommand + "; and __fish_seen_subcommand_from " + name + notTyped(groups));
    }
  }

  private static String notTyped(List<String> words) {
    return words.isEmpty()
        ? ""
        : "; and not __fish_seen_subcommand_from " + String.join(" ", words);
  }

  private void addOption(OptionSpec option, String condition) {
    StringBuilder words = new StringBuilder();
    for (String name : option.names()) {
      words.append(name.startsWith("--") ? " -l " : " -s ").append(name.replaceFirst("^--?", ""));
    }
    if (option.arity().max() > 0) {
      words.append(option.type() == Path.class ? " -r -F" : " -x -a " + quoted(candidates(option)));
    }
    add(condition, words.substring(1), first(option.description()));
  }

  private static String candidates(ArgSpec argument) {
    Iterable<String> words = argument.completionCandidates();
    return words == null ? "" : String.join(" ", words);
  }

  private static @Nullable String description(CommandSpec spec) {
    return first(spec.usageMessage().description());
  }

  private static @Nullable String first(String[] texts) {
    return texts.length == 0 ? null : texts[0];
  }

  private void add(String condition, String words, @Nullable String description) {
    lines.add(
        "complete -c "
            + program
            + " -n "
            + quoted(condition)
            + " "
            + words
            + (description == null ? "" : " -d " + quoted(description)));
  }

  private static String quoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
