package toystore.lab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.lab.chaos.FaultReport;
import toystore.lab.report.ReportPage;
import toystore.lab.store.StoreExperiment;
import toystore.lab.store.ThrowawayStore;
import toystore.lab.store.ThrowawayStorePlan;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.context.Interruption;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The option {@code --report} of the commands that inject faults. This class also runs the
 * experiment of such a command, and prints and writes its report.
 */
final class FaultReportOption {
  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the report as an HTML page to this file, and as JSON next to this file.")
  private @Nullable Path page;

  /** An experiment that injects faults into a store and returns a report. */
  interface Run {
    FaultReport on(ThrowawayStore store) throws IOException, InterruptedException;
  }

  /**
   * Starts a throwaway store and runs the experiment on it. Prints the report, and a warning for
   * each violation that the report lists.
   *
   * @param command the command without the name of the program, for example "demo crash"
   * @return the exit code, which says whether the store kept all its promises
   */
  int run(CommandContext context, String command, ThrowawayStorePlan plan, Run run)
      throws IOException, InterruptedException {
    ThrowawayStorePlan configured = plan.withConfigFile(context.settings().checkedFile());
    requireWritable(command, page);
    context.interruption().interruptThisThread();
    context.output().progress("starting a throwaway store; seed " + plan.seed());
    boolean holds =
        StoreExperiment.run(
            configured,
            context.distribution(),
            Interruption.LIMIT,
            store -> print(context, command.split(" ", 2)[0], run.on(store)));
    return holds ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  private boolean print(CommandContext context, String command, FaultReport report)
      throws IOException {
    if (page != null) {
      ReportPage.write(page, report, report.page());
    }
    context.output().data(report, report::text);
    report.proof().findings().forEach(finding -> context.output().warn(command + ": " + finding));
    return report.holds();
  }

  /**
   * Throws an exception if the report cannot be written to this file. Commands call this method
   * before a long run.
   *
   * @param command the command without the name of the program, for example "demo crash"
   */
  static void requireWritable(String command, @Nullable Path file) {
    if (file == null) {
      return;
    }
    Path directory = file.toAbsolutePath().getParent();
    String problem =
        directory == null || Files.isDirectory(file)
            ? file + " is a directory"
            : !Files.isDirectory(directory)
                ? "the directory " + directory + " does not exist"
                : !Files.isWritable(Files.exists(file) ? file : directory)
                    ? "permission denied for " + file
                    : file.toString().endsWith(".json")
                        ? "the name of the HTML report must not end with .json"
                        : null;
    if (problem != null) {
      throw new ToyctlException(
          ExitCode.USAGE,
          "--report",
          problem,
          directory == null || Files.isDirectory(directory)
              ? "toyctl " + command + " --help"
              : "mkdir -p " + ShellWord.quoted(directory.toString()));
    }
  }
}
