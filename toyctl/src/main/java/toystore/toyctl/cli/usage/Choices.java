package toystore.toyctl.cli.usage;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Provides the values that shell completion offers for each option and parameter, spelled as users
 * type them. By default, Picocli would offer the Java names of enum constants. It would also offer
 * nothing for an option whose values are listed only in its {@code paramLabel}, such as {@code
 * auto|never}.
 */
final class Choices {
  private Choices() {}

  /**
   * Returns a copy of a command and its visible subcommands, with the completion values filled in.
   * The copy serves only to generate completion scripts.
   */
  static CommandLine describe(CommandLine command) {
    CommandSpec original = command.getCommandSpec();
    CommandSpec copy = CommandSpec.create().name(original.name());
    copy.usageMessage().description(original.usageMessage().description());
    for (OptionSpec option : original.options()) {
      copy.addOption(
          option.toBuilder()
              .scopeType(CommandLine.ScopeType.LOCAL)
              // Give each option a unique paramLabel by using its name. In Picocli's script for
              // bash, all options with the same paramLabel would get the same completion values.
              .paramLabel(option.longestName())
              .completionCandidates(of(option))
              .build());
    }
    for (PositionalParamSpec parameter : original.positionalParameters()) {
      copy.addPositional(parameter.toBuilder().completionCandidates(of(parameter)).build());
    }
    CommandLine described = new CommandLine(copy);
    Subcommands.visibleCommands(command).forEach(sub -> described.addSubcommand(describe(sub)));
    return described;
  }

  /**
   * Returns the completion values of an option or a parameter, or null if it has none. With null,
   * Picocli chooses the completion by the type, for example file names for a path.
   */
  private static @Nullable List<String> of(ArgSpec argument) {
    List<String> words = new ArrayList<>();
    if (argument.type().isEnum()) {
      argument
          .typeInfo()
          .getEnumConstantNames()
          .forEach(name -> words.add(name.toLowerCase(Locale.ROOT).replace('_', '-')));
      return words;
    }
    if (argument.completionCandidates() != null) {
      argument.completionCandidates().forEach(words::add);
    }
    if (argument.paramLabel().contains("|")) {
      Stream.of(argument.paramLabel().split("\\|", -1))
          .filter(word -> word.matches("[a-z]+"))
          .forEach(words::add);
    }
    return words.isEmpty() ? null : words;
  }
}
