package toystore.tests.system.pages;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import toystore.tests.system.TestStore;

/** Prints how long the overview of the box office loads. Maven runs it only if it is named. */
@Timeout(600)
class OverviewBenchmark {
  private static final int WARM_UP_PAIRS = 3;
  private static final int PAIRS = 9;

  /** Notes when the evenings, the goods, the sums and the chart are all there. */
  private static final String STOPWATCH =
      """
      new MutationObserver(() => {
        if (document.querySelector('main:has(.evenings):has(.products):not(:has([data-loading]))')) {
          document.body.dataset.ms ??= performance.now();
        }
      }).observe(document, {childList: true, subtree: true});
      """;

  /** Each show has a queue and four evenings, each with a share and three kinds. Half are past. */
  private static void start(TestStore store, int evenings) throws IOException {
    StringBuilder csv =
        new StringBuilder("name,is_pool,price,quantity,uses,queue,title,group,starts_at,part_of\n");
    for (int i = 0; i < evenings; i++) {
      int show = i / 4;
      Instant start = Instant.now().plus(Duration.ofHours(12L * (i - evenings / 2)));
      if (i % 4 == 0) {
        csv.append("Q%d,yes,,1000000,,yes,Queue,Show %d,,\n".formatted(show, show));
      }
      csv.append("E%d,yes,,200,,,,Show %d,%s,\n".formatted(i, show, start));
      csv.append("P%d,yes,,190,,,Public,Show %d,,E%d\n".formatted(i, show, i));
      for (int kind = 0; kind < 3; kind++) {
        csv.append(
            "T%1$d-%2$d,no,20,200,E%1$d+P%1$d+Q%3$d,,Kind %2$d,Show %3$d,,\n"
                .formatted(i, kind, show));
      }
    }
    csv.append("Programme,no,4,500,,,,,,\n");
    Path file = Files.writeString(store.directory().resolve("season.csv"), csv);
    store.toyctl().succeeds("up", "--skip-cache", "--catalog=" + file);
  }

  private static double loadMs(Page page, TestStore store) {
    page.navigate(store.frontEnd() + "/office");
    String ms = page.locator("body[data-ms]").getAttribute("data-ms");
    page.navigate("about:blank");
    return Double.parseDouble(ms);
  }

  @Test
  @DisplayName("The overview loads with 200 and with 2,000 evenings, in alternating pairs")
  void measure() throws IOException {
    try (TestBrowser browser = TestBrowser.launch();
        TestStore small = TestStore.prepare();
        TestStore large = TestStore.prepare()) {
      start(small, 200);
      start(large, 2_000);
      Page page = browser.signIn("about:blank", "");
      page.addInitScript(STOPWATCH);
      for (int pair = -WARM_UP_PAIRS; pair < PAIRS; pair++) {
        double few = loadMs(page, small);
        double many = loadMs(page, large);
        if (pair >= 0) {
          System.out.printf(
              "200 evenings: %.0f ms, 2,000: %.0f ms, ratio %.2f%n", few, many, many / few);
        }
      }
    }
  }
}
