package toystore.toyctl.cli.usage;

import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import toystore.toyctl.cli.context.Hints;

/**
 * The help text of a command. The exit codes and the options that all commands have in common
 * appear only in the top-level help, {@code toyctl --help}.
 */
final class CommandHelp extends Help {
  private CommandHelp(CommandSpec spec, ColorScheme colors) {
    super(spec, colors);
  }

  private boolean isOfToyctl() {
    return commandSpec().parent() == null;
  }

  @Override
  public String optionList() {
    if (isOfToyctl()) {
      return super.optionList();
    }
    List<OptionSpec> own =
        commandSpec().options().stream()
            .filter(option -> commandSpec().root().findOption(option.longestName()) == null)
            .filter(option -> !option.hidden())
            .toList();
    return optionListExcludingGroups(own);
  }

  @Override
  public String exitCodeListHeading(Object... parameters) {
    return isOfToyctl() ? super.exitCodeListHeading(parameters) : "";
  }

  @Override
  public String exitCodeList() {
    return isOfToyctl() ? super.exitCodeList() : "";
  }

  @Override
  public String footer(Object... parameters) {
    return isOfToyctl()
        ? super.footer(parameters)
        : System.lineSeparator()
            + "To see the exit codes and the options that all commands share, such as --data, run "
            + Hints.program()
            + " --help"
            + System.lineSeparator();
  }

  /** Creates the help text of a command when a user asks for it. */
  static final class Factory implements IHelpFactory {
    @Override
    public Help create(CommandSpec spec, ColorScheme colors) {
      spec.usageMessage().abbreviateSynopsis(true);
      return new CommandHelp(spec, colors);
    }
  }
}
