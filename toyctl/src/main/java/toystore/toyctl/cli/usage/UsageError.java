package toystore.toyctl.cli.usage;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;
import toystore.internal.text.Spelling;
import toystore.toyctl.cli.context.Hints;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Explains why the arguments of a command cannot be parsed. */
final class UsageError {
  private static final Pattern INVALID_VALUE = Pattern.compile("Invalid value for [^:]*: (.*)");
  private static final Pattern NOT_A_NUMBER =
      Pattern.compile("('[+-]?(\\d*).*') is not an? (int|long|double)");
  private static final Pattern NOT_CONVERTIBLE = Pattern.compile("cannot convert ('.*') to .*");
  private static final Pattern NOT_A_CHOICE =
      Pattern.compile("expected one of \\[(.*)] \\(case-insensitive\\) but was (.*)");

  /**
   * The usual names for a subcommand that shows one item. A user may type one of these names where
   * toyctl uses another. The error then suggests toyctl's name, for example {@code order get} if
   * the user has typed {@code order show}.
   */
  private static final Set<String> SHOW_SYNONYMS =
      Set.of("get", "show", "view", "info", "describe");

  private UsageError() {}

  static ToyctlException of(ParameterException e, List<String> arguments) {
    CommandLine command = e.getCommandLine();
    String help = command.getCommandSpec().qualifiedName() + " --help";
    return switch (e) {
      case UnmatchedArgumentException unmatched -> unmatched(unmatched, arguments, help);
      case MissingParameterException missing when !missing.getMissing().isEmpty() ->
          error(
              missing.getMissing().stream().map(UsageError::name).collect(Collectors.joining(", ")),
              missing.getMissing().getFirst().isOption() ? "needs a value" : "is missing",
              help,
              e);
      default -> {
        ArgSpec argument = e.getArgSpec();
        yield argument == null
            ? error("usage", withoutSubcommand(command, e), help, e)
            : error(name(argument), reason(String.valueOf(e.getMessage())), help, e);
      }
    };
  }

  private static String withoutSubcommand(CommandLine command, ParameterException e) {
    return command.getSubcommands().isEmpty()
        ? reason(String.valueOf(e.getMessage()))
        : "a command is missing: " + String.join(", ", Subcommands.visible(command));
  }

  private static ToyctlException unmatched(
      UnmatchedArgumentException e, List<String> arguments, String help) {
    CommandLine command = e.getCommandLine();
    String word = e.getUnmatched().getFirst();
    boolean isOption = word.startsWith("-");
    if (!isOption && command.getSubcommands().isEmpty()) {
      return error(word, "unexpected", help, e);
    }
    String name = isOption ? word.split("=", 2)[0] : word;
    String why = "there is no such " + (isOption ? "option" : "command");
    List<String> meant =
        isOption
            ? nearest(name, command.getCommandSpec().optionsMap().keySet())
            : meant(word, command);
    if (meant.isEmpty()) {
      return error(name, why, help, e);
    }
    String[] right =
        meant.stream().map(one -> one + word.substring(name.length())).toArray(String[]::new);
    why += "; did you mean " + String.join(" ", meant) + "?";
    return error(name, why, Hints.corrected(arguments, word, right), e);
  }

  /**
   * Returns the words that the user probably meant instead of an unknown subcommand, or an empty
   * list.
   */
  private static List<String> meant(String word, CommandLine command) {
    List<String> names = Subcommands.visible(command);
    List<String> get = names.stream().filter(SHOW_SYNONYMS::contains).limit(1).toList();
    if (SHOW_SYNONYMS.contains(word) && !get.isEmpty()) {
      return get;
    }
    List<List<String>> paths = paths(word.equals("refund") ? "cancel" : word, command).toList();
    List<String> similar = paths.size() == 1 ? paths.getFirst() : nearest(word, names);
    // A word that looks like a number or a name is probably not a mistyped subcommand, but the item
    // that the user wants to see. So for "order 7", suggest "order get 7".
    return similar.isEmpty() && !get.isEmpty() && !word.matches("[a-z-]+")
        ? List.of(get.getFirst(), word)
        : similar;
  }

  /**
   * Finds the subcommands with this name, up to two levels below the given command. Returns the
   * words that select each of them, such as {@code [order, cancel]}.
   */
  private static Stream<List<String>> paths(String name, CommandLine command) {
    return Subcommands.visible(command).contains(name)
        ? Stream.of(List.of(name))
        : Subcommands.visibleCommands(command).stream()
            .filter(group -> Subcommands.visible(group).contains(name))
            .map(group -> List.of(group.getCommandName(), name));
  }

  private static List<String> nearest(String word, Collection<String> names) {
    return Stream.ofNullable(Spelling.nearest(word, names)).toList();
  }

  private static ToyctlException error(
      String what, String why, String remedy, ParameterException cause) {
    return new ToyctlException(ExitCode.USAGE, what, why, remedy, cause);
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  /** Replaces the message of Picocli, which contains names of Java types, with plain words. */
  private static String reason(String message) {
    Matcher invalid = INVALID_VALUE.matcher(message);
    String reason = invalid.matches() ? invalid.group(1) : message;
    Matcher number = NOT_A_NUMBER.matcher(reason);
    if (number.matches()) {
      boolean tooLarge =
          number.group(1).endsWith(number.group(2) + "'") && !number.group(2).isEmpty();
      return number.group(1)
          + (tooLarge
              ? " is out of range"
              : number.group(3).equals("double") ? " is not a number" : " is not a whole number");
    }
    Matcher other = NOT_CONVERTIBLE.matcher(reason);
    if (other.matches()) {
      return other.group(1) + " is not valid";
    }
    Matcher choice = NOT_A_CHOICE.matcher(reason);
    return choice.matches()
        ? "must be "
            + choice.group(1).toLowerCase(Locale.ROOT).replaceFirst(", ([^,]*)$", " or $1")
            + ", not "
            + choice.group(2)
        : reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
  }
}
