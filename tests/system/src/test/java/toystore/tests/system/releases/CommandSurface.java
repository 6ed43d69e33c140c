package toystore.tests.system.releases;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import toystore.toyctl.cli.ToyctlMain;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cli.context.Invocation;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.process.Distribution;

/** Describes the commands, options and exit codes of toyctl, with one fact in each line. */
public final class CommandSurface {
  private CommandSurface() {}

  /** The command toyctl with all its subcommands. */
  public static CommandSpec commands() {
    PrintWriter output = new PrintWriter(new StringWriter());
    try (Interruption interruption = new Interruption()) {
      Invocation invocation =
          new Invocation(output, output, Distribution::installed, List.of(), interruption);
      return ToyctlMain.RUNNER.commandLine(invocation, name -> true).getCommandSpec();
    }
  }

  public static Set<String> facts() throws IllegalAccessException {
    Set<String> facts = new TreeSet<>();
    describe(commands(), facts);
    for (Field code : ExitCode.class.getFields()) {
      facts.add("exit code " + code.getName() + " = " + code.get(null));
    }
    return facts;
  }

  private static void describe(CommandSpec command, Set<String> facts) {
    String name = command.qualifiedName();
    // A new required argument breaks scripts as a removed one does.
    long required = command.args().stream().filter(ArgSpec::required).count();
    facts.add(name + " requires " + required);
    // A list that may now be empty still takes each list that it took when it needed an element.
    for (ArgSpec list : command.positionalParameters()) {
      if (list.arity().toString().equals("0..*")) {
        facts.add(name + " requires " + (required + 1));
      }
    }
    for (OptionSpec option : command.options()) {
      if (command.parent() == null
          || !(option.inherited() || option.usageHelp() || option.versionHelp())) {
        for (String spelling : option.names()) {
          describe(name + " " + spelling, option, facts);
        }
      }
    }
    command
        .positionalParameters()
        .forEach(parameter -> describe(name + " #" + parameter.index(), parameter, facts));
    command.subcommands().values().forEach(child -> describe(child.getCommandSpec(), facts));
  }

  private static void describe(String name, ArgSpec argument, Set<String> facts) {
    facts.add(name + " takes " + argument.arity());
    if (argument.isPositional() && argument.arity().toString().equals("0..*")) {
      facts.add(name + " takes 1..*");
    }
    if (argument.isMultiValue()) {
      facts.add(name + " is a list with the separator '" + argument.splitRegex() + "'");
    }
    for (String word : argument.typeInfo().getEnumConstantNames()) {
      facts.add(name + " accepts " + word.toLowerCase(Locale.ROOT));
    }
  }
}
