package toystore.lab.grade;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import toystore.lab.check.AcknowledgementTimes;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.ShopRequest;
import toystore.lab.grade.judge.StageEvent;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Kill;
import toystore.lab.grade.judge.StageHistory;
import toystore.lab.report.ChartScale;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.PurchaseChart.Span;
import toystore.lab.report.ReportPage;
import toystore.lab.report.ReportPage.Section;
import toystore.toyctl.cluster.HtmlText;

/**
 * Builds the HTML page that {@code toyctl grade --report} writes. The page has a summary table of
 * the test stages, followed by each stage's findings, its timeline and the output of the nodes.
 */
public final class GradePage {
  private GradePage() {}

  /**
   * Returns the page as HTML. The page quotes two kinds of text from this project's manual: the
   * description of each stage, and the sections ("lessons") that explain the usual causes of the
   * findings.
   *
   * @param home the directory that contains the manual
   */
  public static String of(String title, GradeReport report, Path home) {
    Manual manual = new Manual(home);
    List<Section> sections = new ArrayList<>();
    report.results().forEach(result -> addSections(result, manual, sections));
    report.results().stream()
        .flatMap(GradePage::lessons)
        .distinct()
        .map(lesson -> target(anchor(lesson), "Lesson: " + name(lesson), manual.section(lesson)))
        .forEach(sections::add);
    return new ReportPage(title, report.holds(), report.conclusions(), List.of(), sections)
        .html(
            report.results().stream()
                .map(GradePage::row)
                .collect(
                    Collectors.joining(
                        "\n",
                        "<table><tr><th>stage<th>result<th>first finding, or remark<th>lessons</tr>\n",
                        "</table>")));
  }

  private static void addSections(StageResult result, Manual manual, List<Section> sections) {
    String name = result.stage().label();
    String html =
        manual.stage(result.stage()) + "<pre>" + HtmlText.escape(result.text(true)) + "</pre>";
    sections.add(target(name, name + ": " + result.result(), html));
    List<StageEvent> events = result.history().events();
    if (!events.isEmpty()) {
      sections.add(Section.charts(name + ": timeline", List.of(chart(result.history()))));
      sections.add(
          Section.text(
                  name + ": all requests and kills",
                  events.stream().map(StageEvent::line).collect(Collectors.joining("\n")))
              .fold());
    }
    result
        .outputs()
        .forEach(
            (node, text) -> sections.add(Section.text(name + ": output of " + node, text).fold()));
  }

  /**
   * Returns a section that links can point to by its {@code id}. The scroll margin keeps the
   * section's heading visible when the browser jumps to it.
   */
  private static Section target(String id, String heading, String html) {
    return new Section(
        heading,
        false,
        "<div id=\"%s\" style=\"scroll-margin-top:4em\">%s</div>".formatted(id, html));
  }

  private static String row(StageResult result) {
    boolean passed = result.findings().isEmpty();
    return "<tr><td>%s<th class=\"%s\">%s&nbsp;%s<td>%s<td>%s</tr>"
        .formatted(
            link(result.stage().label()),
            result.skipped() ? "name" : passed ? "yes" : "no",
            result.skipped() ? "○" : passed ? "✔" : "✘",
            result.result(),
            HtmlText.escape(result.headline().orElse(result.remark())),
            lessons(result).map(GradePage::link).collect(Collectors.joining("<br>")));
  }

  private static Stream<String> lessons(StageResult result) {
    return result.findings().stream()
        .map(GradeFinding::lesson)
        .filter(lesson -> !lesson.isEmpty())
        .distinct();
  }

  private static String link(String target) {
    return "<a href=\"#%s\">%s</a>".formatted(anchor(target), name(target));
  }

  private static String anchor(String lesson) {
    return lesson.substring(lesson.indexOf('#') + 1);
  }

  private static String name(String lesson) {
    return anchor(lesson).replace('-', ' ');
  }

  private static PurchaseChart chart(StageHistory history) {
    AcknowledgementTimes times = new AcknowledgementTimes();
    history.sales().stream()
        .map(StageHistory.Sale::call)
        .sorted((one, other) -> Long.compare(one.end(), other.end()))
        .forEach(call -> times.add(call.begin(), call.end()));
    List<Span> spans = new ArrayList<>();
    history.all(Call.class).forEach(call -> spans.add(span(call)));
    history.all(Kill.class).forEach(kill -> spans.add(span(kill, history)));
    long fromMs = history.events().getFirst().begin() / 1_000_000;
    long end =
        Math.max(
            history.all(Call.class).mapToLong(Call::end).max().orElse(0),
            history.events().getLast().begin());
    long stepMs = ChartScale.stepMs(end / 1_000_000 - fromMs, 10);
    return new PurchaseChart(
        spans.stream().anyMatch(Span::fault)
            ? "Each bar is a request, or the time in which a node was down. A dashed line marks a kill."
            : "Each bar is a request.",
        "the start of the stage",
        fromMs,
        stepMs,
        times.steps(fromMs * 1_000_000, end, Duration.ofMillis(stepMs)),
        spans);
  }

  private static Span span(Call call) {
    String kind = call.request() instanceof ShopRequest.Buy ? "purchases" : "queries";
    return new Span(
        call.reply().succeeded() ? kind : kind + " without success",
        call.begin() / 1e6,
        call.end() / 1e6,
        false);
  }

  private static Span span(Kill kill, StageHistory history) {
    return new Span(
        kill.node() + " is down", kill.begin() / 1e6, history.returnAfter(kill) / 1e6, true);
  }
}
