package toystore.toyctl.cli.usage;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code toyctl completion} */
@Command(
    name = "completion",
    description = {
      "Prints a script with which a shell completes commands, options and names of nodes.",
      "bash and zsh: source <(toyctl completion bash). fish: toyctl completion fish | source"
    })
public final class CompletionCommand implements Callable<Integer> {
  /** The supported shells. */
  enum Shell {
    BASH,
    /** Zsh uses the same script as bash. */
    ZSH,
    FISH
  }

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
  private Shell shell = Shell.BASH;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    CommandLine toyctl = Choices.describe(spec.root().commandLine());
    spec.commandLine()
        .getOut()
        .println(
            switch (shell) {
              case BASH, ZSH -> AutoComplete.bash(toyctl.getCommandName(), toyctl);
              case FISH -> FishCompletion.script(toyctl);
            });
    return 0;
  }
}
