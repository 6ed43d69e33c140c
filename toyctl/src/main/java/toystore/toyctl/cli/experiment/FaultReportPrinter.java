package toystore.toyctl.cli.experiment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.chaos.FaultReport;
import toystore.toyctl.chaos.report.ReportPage;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Prints the report of a run with injected faults, and writes an HTML page if the user requested
 * one.
 */
final class FaultReportPrinter {
  private FaultReportPrinter() {}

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

  /**
   * Prints the report, and all problems that the checks found.
   *
   * @param command the name of the command, printed before each problem
   * @param file the file for the HTML page, or null to write no page
   * @return whether the store kept all its promises
   */
  static boolean print(
      CommandContext context, String command, FaultReport report, @Nullable Path file)
      throws IOException {
    if (file != null) {
      ReportPage.write(file, report, report.page());
    }
    context.output().data(report, report::text);
    report.proof().findings().forEach(finding -> context.output().warn(command + ": " + finding));
    return report.holds();
  }
}
