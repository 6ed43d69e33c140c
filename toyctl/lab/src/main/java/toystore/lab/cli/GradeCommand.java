package toystore.lab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import toystore.lab.grade.GradePage;
import toystore.lab.grade.GradeReport;
import toystore.lab.grade.GradeStage;
import toystore.lab.grade.Grader;
import toystore.toyctl.cli.context.DataText;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/**
 * The command {@code toyctl grade FILE}, which tests another implementation of a toy store under
 * crashes.
 */
@Command(
    name = "grade",
    description = {
      "Starts a toy store in any language from a file, kills its processes, and shows the evidence"
          + " for each fault. The commands in the file run with your rights, in a copy of its"
          + " folder.",
      "The file has the front end's url and a list of nodes, and may have products, routes, fields,"
          + " purchase and build. A node has a name, a role (catalog, order or frontend), a command to run and"
          + " a port, and may have run-again, dir and env. An order replica also has an id, and may have"
          + " orders or orders-command. See docs/guides/grading.md."
    })
public final class GradeCommand extends ToyctlCommand {

  @Parameters(paramLabel = "FILE", description = "The YAML file that describes the store.")
  private Path file = Path.of("");

  @Option(
      names = "--stages",
      paramLabel = "NAME",
      split = ",",
      description =
          "Run only these stages: basic (api, cache, follower and leader), race, crash, restart,"
              + " input, or all (default: all).")
  private List<String> names = List.of("all");

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      description =
          "Longest wait for an answer, or for the replicas to agree (default: 30s). A start may"
              + " take 3 times as long, and the build 20 times.")
  private Duration patience = Duration.ofSeconds(30);

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write an HTML page with the timeline of each stage and the nodes' output.")
  private @Nullable Path page;

  @Option(
      names = "--table",
      paramLabel = "FILE",
      description =
          "Add a row for this store to a CSV file, with its results, its first finding, and remarks.")
  private @Nullable Path table;

  @Mixin private final SeedOption seed = new SeedOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<GradeStage> stages = stages();
    if (patience.toSeconds() < 1 || patience.toHours() >= 24) {
      throw usage("--wait", "must be from 1s to 23h");
    }
    FaultReportOption.requireWritable("grade", page);
    requireWritableTable();
    // Empty an existing report page first. If this run is killed, the page of an earlier run must
    // not remain and be mistaken for the new result.
    if (page != null && Files.isRegularFile(page)) {
      Files.writeString(page, "");
    }
    Grader grader = new Grader(seed.value(), patience, output::progress);
    context.interruption().interruptThisThread();
    try {
      grader.run(
          file,
          stages,
          result -> {
            if (output.isForPeople()) {
              output.data(result.stage(), () -> result.text(false));
            }
          });
    } finally {
      GradeReport report = grader.report();
      if (grader.hasStarted()) {
        output.data(
            output.isCsv() ? report.data().stages() : report.data(),
            () -> "\n" + String.join("\n", report.conclusions()));
      } else {
        report.notes().forEach(output::warn);
      }
      if (page != null) {
        String html = GradePage.of("Grade of " + file, report, context.distribution().home());
        Files.writeString(page, html, UTF_8);
      }
      if (table != null) {
        boolean isNew = Files.size(table) == 0;
        String row =
            DataText.csv(report.tableRow(file.normalize().toString()), isNew, output.csvForm());
        Files.writeString(table, row + "\n", APPEND);
      }
    }
    return grader.report().holds() ? ExitCode.OK : ExitCode.VERIFICATION_FAILED;
  }

  private void requireWritableTable() {
    try {
      if (table != null) {
        Files.writeString(table, "", CREATE, APPEND);
        Map<String, String> empty = new GradeReport(0, List.of(), List.of()).tableRow("");
        String header = DataText.csv(empty, true, output.csvForm()).lines().toList().getFirst();
        // A spreadsheet may have added a byte order mark.
        String text = new String(Files.readAllBytes(table), UTF_8).replace("\ufeff", "");
        if (Files.size(table) > 0 && !header.equals(text.lines().findFirst().orElse(""))) {
          throw usage("--table", table + " has other columns than " + header + "; name a new file");
        }
        if (!text.isEmpty() && !text.endsWith("\n")) {
          Files.writeString(table, "\n", APPEND);
        }
      }
    } catch (IOException e) {
      throw new ToyctlException(
          ExitCode.USAGE, "--table", ErrorText.reason(e), "toyctl grade --help", e);
    }
  }

  private List<GradeStage> stages() {
    Set<GradeStage> chosen = EnumSet.noneOf(GradeStage.class);
    for (String name : names.isEmpty() ? List.of("") : names.stream().map(String::strip).toList()) {
      List<GradeStage> named =
          Stream.of(GradeStage.values())
              .filter(stage ->
                  name.equals("all")
                      || name.equals(stage.label())
                      || (name.equals("basic") && stage.isBasic()))
              .toList();
      if (named.isEmpty()) {
        String all =
            Stream.of(GradeStage.values()).map(GradeStage::label).collect(Collectors.joining(", "));
        throw usage("--stages", "'" + name + "' is none of all, basic, " + all);
      }
      chosen.addAll(named);
    }
    return List.copyOf(chosen);
  }
}
