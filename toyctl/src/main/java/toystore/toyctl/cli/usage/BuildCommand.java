package toystore.toyctl.cli.usage;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Provides the help text of {@code toyctl build}. The script {@code bin/toyctl} runs the build
 * itself, without starting this program. So {@link #call} is reached only if the script did not
 * recognise the command because an option preceded it.
 */
@Command(
    name = "build",
    description = {
      "Builds the distribution from the sources, and creates the start-up caches.",
      "This command takes none of the options that all other commands share."
    })
public final class BuildCommand implements Callable<Integer> {
  @Option(
      names = "--archive",
      description = "Pack the distribution into a file that runs without Maven and sources.")
  private boolean archive;

  @Option(
      names = "--image",
      description = "Also write a container image (OCI) with a Java runtime.")
  private boolean image;

  @Override
  public Integer call() {
    throw new ToyctlException(
        ExitCode.USAGE,
        "build",
        "no option may precede this command",
        "toyctl build" + (image ? " --image" : archive ? " --archive" : ""));
  }
}
