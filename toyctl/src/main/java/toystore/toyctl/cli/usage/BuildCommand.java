package toystore.toyctl.cli.usage;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** Describes {@code toyctl build}, which {@code bin/toyctl} runs without this program. */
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
