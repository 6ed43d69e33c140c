package toystore.toyctl.cli.usage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl manual}, with which the build creates the manual pages. */
@Command(
    name = "manual",
    hidden = true,
    description = "Writes a manual page for each command, which the program man shows.")
public final class ManualCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIRECTORY", description = "Directory for the pages.")
  private Path directory = Path.of("");

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(directory);
    write(spec.root().commandLine());
    return ExitCode.OK;
  }

  private void write(CommandLine command) throws IOException {
    String name = command.getCommandSpec().qualifiedName("-");
    Files.writeString(directory.resolve(name + ".1"), page(name, command));
    for (CommandLine subcommand : Subcommands.visibleCommands(command)) {
      write(subcommand);
    }
  }

  /**
   * Returns the help text of a command as a manual page. Picocli's own generator is not used,
   * because the build would then need Asciidoctor.
   */
  private static String page(String name, CommandLine command) {
    String summary = command.getCommandSpec().usageMessage().description()[0];
    return ".TH %s 1\n.SH NAME\n%s.SH DESCRIPTION\n.nf\n%s"
        .formatted(
            name.toUpperCase(Locale.ROOT),
            literal(name + " - " + summary + "\n"),
            literal(command.getUsageMessage(Ansi.OFF)));
  }

  /**
   * Escapes lines of text, so that man does not interpret any part of them as formatting commands.
   */
  private static String literal(String lines) {
    return lines.replace("\\", "\\e").replace("-", "\\-").replaceAll("(?m)^", "\\\\&");
  }
}
