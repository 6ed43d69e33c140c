package toystore.tests.system.reference;

import static toystore.tests.system.reference.MarkdownPage.code;
import static toystore.tests.system.reference.MarkdownPage.link;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Describes the commands of toyctl. The generator of Picocli writes only AsciiDoc. */
final class CommandsReference {
  private CommandsReference() {}

  static String of(CommandSpec toyctl) {
    MarkdownPage page = new MarkdownPage("Commands", "the help of toyctl");
    page.add(
        "This page has the same texts as `toyctl help COMMAND`. [toyctl](./toyctl.md) has the exit"
            + " codes and the other rules that all commands share. The options in the first table"
            + " are for all commands.");
    describe(toyctl, page);
    return page.toString();
  }

  private static void describe(CommandSpec command, MarkdownPage page) {
    boolean isRoot = command.parent() == null;
    if (!isRoot) {
      page.add((command.parent().parent() == null ? "## " : "### ") + command.qualifiedName());
      page.add(code(command.commandLine().getHelp().synopsis(0).strip().replaceAll("\\s+", " ")));
      List.of(command.usageMessage().description()).forEach(text -> page.add(plain(text)));
    }
    List<List<String>> arguments = new ArrayList<>();
    command.positionalParameters().forEach(each -> arguments.add(row(each.paramLabel(), each)));
    for (OptionSpec option : command.options()) {
      if (!option.hidden() && (isRoot || command.root().findOption(option.longestName()) == null)) {
        String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
        arguments.add(row(String.join(", ", option.names()) + value, option));
      }
    }
    page.table(List.of("argument", "meaning"), arguments);

    List<CommandSpec> children =
        command.subcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(child -> !child.usageMessage().hidden())
            .distinct()
            .toList();
    if (isRoot) {
      page.table(
          List.of("command", "purpose"), children.stream().map(CommandsReference::entry).toList());
    }
    children.forEach(child -> describe(child, page));
  }

  private static List<String> entry(CommandSpec command) {
    return List.of(
        link(command.name(), command.qualifiedName()),
        plain(command.usageMessage().description()[0]));
  }

  private static List<String> row(String name, ArgSpec argument) {
    String required = argument.isOption() && argument.required() ? "Required. " : "";
    return List.of(code(name), required + plain(String.join(" ", argument.description())));
  }

  /** Picocli takes each description as a format, and Markdown takes a tag as HTML. */
  private static String plain(String description) {
    return description.replace("%n", " ").replace("%%", "%").replace("<", "&lt;");
  }
}
