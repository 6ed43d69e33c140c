package toystore.toyctl.cli.usage;

import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The manual page of a command, in the format of the program {@code man}. The generator of Picocli
 * writes AsciiDoc, and the program that converts AsciiDoc would make the build much longer.
 */
final class ManualPage {
  private final StringBuilder page = new StringBuilder();

  private ManualPage() {}

  static String of(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String name = spec.qualifiedName("-");
    String[] description = spec.usageMessage().description();
    ManualPage manual = new ManualPage();
    manual.line(".TH " + name.toUpperCase(Locale.ROOT) + " 1");
    manual.section("NAME");
    manual.text(name + " - " + (description.length == 0 ? "" : description[0]));
    manual.section("SYNOPSIS");
    manual.text(command.getHelp().synopsis(0).strip());
    manual.section("DESCRIPTION");
    for (String paragraph : description) {
      manual.line(".PP");
      manual.text(paragraph);
    }
    manual.section("OPTIONS");
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      manual.argument(parameter.paramLabel(), parameter);
    }
    for (OptionSpec option : spec.options()) {
      if (!option.hidden()) {
        String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
        manual.argument(String.join(", ", option.names()) + value, option);
      }
    }
    List<String> subcommands = Subcommands.visible(command);
    if (!subcommands.isEmpty()) {
      manual.section("SEE ALSO");
      manual.text(
          String.join(
              ", ", subcommands.stream().map(other -> name + "-" + other + "(1)").toList()));
    }
    return manual.page.toString();
  }

  private void section(String name) {
    line(".SH " + name);
  }

  private void argument(String names, ArgSpec argument) {
    line(".TP");
    text(names);
    text(String.join(" ", argument.description()));
  }

  /** Adds text, in which man must not find commands of its own. */
  private void text(String text) {
    String plain = Ansi.OFF.string(text).replace("\\", "\\e").replace("-", "\\-");
    plain.lines().forEach(part -> line("\\&" + part));
  }

  private void line(String text) {
    page.append(text).append('\n');
  }
}
