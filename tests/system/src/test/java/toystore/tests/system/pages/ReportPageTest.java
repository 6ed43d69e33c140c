package toystore.tests.system.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.lab.check.AcknowledgementTimes.Step;
import toystore.lab.grade.GradePage;
import toystore.lab.grade.GradeReport;
import toystore.lab.grade.GradeStage;
import toystore.lab.grade.StageResult;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.StageHistory;
import toystore.lab.report.LineChart;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.ReportPage;
import toystore.tests.support.suites.LongSuite;

/** The charts of a report in a real browser, opened as a file. */
@LongSuite.Browsers
class ReportPageTest {
  private static final String MARKUP = "'></script><img src=x>";

  /** Collects the texts that the page draws on its canvases. */
  private static final String RECORD_TEXTS =
      """
      window.drawn = [];
      const fillText = CanvasRenderingContext2D.prototype.fillText;
      CanvasRenderingContext2D.prototype.fillText = function (text, ...position) {
        drawn.push(text);
        fillText.call(this, text, ...position);
      };
      """;

  private static PurchaseChart purchases(long fromMs, long stepMs) {
    List<Step> steps =
        IntStream.range(0, 48)
            .mapToObj(
                i -> i / 6 == 2 ? new Step(0, 0, 0) : new Step(30 + i % 7, 8, i == 18 ? 2000 : 40))
            .toList();
    return new PurchaseChart(
        "A gap.",
        "the start",
        fromMs,
        stepMs,
        steps,
        List.of(
            new PurchaseChart.Span(MARKUP, fromMs + 12.0 * stepMs, fromMs + 30.0 * stepMs, true)));
  }

  @Test
  @DisplayName("Charts have axes with units, marks above their bars, and load nothing else")
  void chartsAreDrawn(@TempDir Path directory) throws IOException {
    LineChart lines =
        new LineChart(
            "Two lines.",
            "Median (ms)",
            "p",
            List.of("0", "half", "most", MARKUP),
            List.of(
                new LineChart.Line("cache on", Arrays.asList(0.2, 0.1, null, 0.4)),
                new LineChart.Line(MARKUP, List.of(0.5, 0.6, 0.7, 0.8))));
    Path file = directory.resolve("report.html");
    ReportPage.write(
        file,
        Map.of(),
        new ReportPage(
            "Report",
            true,
            List.of(),
            List.of(),
            List.of(
                ReportPage.Section.charts(
                    "Time",
                    List.of(
                        purchases(-120, 10),
                        purchases(0, 1_000),
                        purchases(0, 60_000),
                        new PurchaseChart("Empty.", "the start", 0, 50, List.of(), List.of()))),
                ReportPage.Section.lines("Lines", List.of(lines)).fold())));

    try (TestBrowser browser = TestBrowser.launch()) {
      for (TestBrowser.View view : TestBrowser.View.values()) {
        Page page = browser.open(file.toUri().toString(), view, RECORD_TEXTS);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        page.reload();
        page.locator("summary").click();

        for (String text :
            List.of("200 ms", "40 s", "40 min", "1 ms", "10 ms", "1 s", "0.2", MARKUP)) {
          page.waitForFunction("text => drawn.includes(text)", text);
        }
        assertThat(page.locator("canvas")).hasCount(9);
        assertThat(page.locator("img")).hasCount(0);
        assertThat(requireNonNull(page.locator(".mark").first().boundingBox()).x)
            .isCloseTo(requireNonNull(page.locator(".fault").first().boundingBox()).x, within(2.0));
        assertThat(requests).hasSize(1);
        assertThat(browser.takeErrors()).isEmpty();
        TestBrowser.screenshot(page, "report-" + view);
        TestBrowser.checkAccessibility(page);
      }
    }
  }

  @Test
  @DisplayName("The grader's page says what a stage tests, and shows its lessons as formatted text")
  void gradePageIsReadable(@TempDir Path directory) throws IOException {
    List<GradeFinding> findings =
        Stream.of(
                "docs/guides/lessons.md#a-purchase-in-flight",
                "docs/reference/grading.md#the-three-routes")
            .map(lesson -> new GradeFinding("Wrong.", List.of(), "", lesson, List.of()))
            .toList();
    StageResult failed =
        new StageResult(
            GradeStage.LEADER,
            false,
            "",
            findings,
            true,
            Optional.empty(),
            new StageHistory(List.of()),
            Map.of());
    Path home = Path.of(System.getProperty("toyctl.home"));
    Path file = directory.resolve("grade.html");
    Files.writeString(
        file, GradePage.of("Grade", new GradeReport(1, List.of(failed), List.of()), home));

    try (TestBrowser browser = TestBrowser.launch()) {
      for (TestBrowser.View view : TestBrowser.View.values()) {
        Page page = browser.open(file.toUri().toString(), view, "");

        assertThat(page.locator("#leader"))
            .containsText("What it does. The grader kills the replica with the highest id");
        assertThat(page.locator("#a-purchase-in-flight b").first()).hasText("Predict.");
        assertThat(page.locator("#a-purchase-in-flight pre")).hasCount(2);
        assertThat(page.locator("#the-three-routes tr")).hasCount(5);
        assertThat(page.locator("body").innerText()).doesNotContain("**", "`", "](", "|");
        assertThat(browser.takeErrors()).isEmpty();
        TestBrowser.screenshot(page, "grade-" + view);
        TestBrowser.checkAccessibility(page);
      }
    }
  }
}
