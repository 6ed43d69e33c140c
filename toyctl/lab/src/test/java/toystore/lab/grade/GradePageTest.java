package toystore.lab.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.StageEvent;
import toystore.lab.grade.judge.StageHistory;

class GradePageTest {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));
  private static final GradeFinding STALE =
      new GradeFinding(
          "Tux is stale.",
          List.of(),
          "a cache",
          "docs/guides/lessons.md#a-stale-cache",
          List.of("<Fox> is stale.", "Lego is stale."));

  private static StageResult failed(GradeFinding finding, boolean differ, StageEvent... events) {
    return new StageResult(
        GradeStage.CACHE,
        false,
        "a cache was seen",
        List.of(finding),
        true,
        Optional.of(new RecordComparison(List.of(finding), Set.of(), List.of(), differ, 0, false)),
        new StageHistory(List.of(events)),
        Map.of());
  }

  private static GradeReport report(StageResult result) {
    return new GradeReport(1, List.of(result, StageResult.skip(GradeStage.RACE, "no")), List.of());
  }

  private static String page(StageResult result) {
    return GradePage.of("Grade", report(result), HOME);
  }

  @Test
  @DisplayName("The page has all findings and its lessons, and each link leads into it")
  void needsNoOtherFile() {
    String page = page(failed(STALE, true));

    assertThat(page)
        .containsSubsequence("and 2 more like this", "&lt;Fox&gt; is stale.", "Lego is stale.")
        .containsSubsequence("Lesson: a stale cache", "<b>Why.</b>")
        .doesNotContain(HOME.toString(), "An overselling race");
    assertThat(Pattern.compile("href=\"([^\"]*)").matcher(page).results().map(m -> m.group(1)))
        .containsExactly("#cache", "#a-stale-cache", "#race")
        .allMatch(link -> page.contains("id=\"" + link.substring(1) + "\""));
  }

  @ParameterizedTest
  @EnumSource(GradeStage.class)
  @DisplayName("The page says what each stage does, and what must hold")
  void describesStage(GradeStage stage) {
    GradeReport report = new GradeReport(1, List.of(StageResult.skip(stage, "no")), List.of());

    assertThat(GradePage.of("Grade", report, HOME))
        .containsPattern("What it does.</b> .{20,}\n.*What must hold.</b> .{20,}")
        .doesNotContain("](#");
  }

  @Test
  @DisplayName("No section of the lessons keeps a sign of Markdown outside its code")
  void formatsEachLesson() throws IOException {
    List<String> lessons = new ArrayList<>(List.of("docs/reference/grading.md#the-three-routes"));
    Files.readAllLines(HOME.resolve("docs/guides/lessons.md")).stream()
        .filter(line -> line.startsWith("## "))
        .map(line -> "docs/guides/lessons.md#" + line.substring(3).replace(' ', '-'))
        .forEach(lessons::add);

    for (String lesson : lessons) {
      String html = new Manual(HOME).section(lesson);
      assertThat(html.replaceAll("(?s)<(pre|code)>.*?</\\1>", ""))
          .as(lesson)
          .hasSizeGreaterThan(200)
          .doesNotContain("*", "`", "](", "|", "\n- ", "#");
    }
  }

  @Test
  @DisplayName("Without the manual, the page names the place of a lesson")
  void worksWithoutManual(@TempDir Path empty) {
    assertThat(GradePage.of("Grade", report(failed(STALE, true)), empty))
        .contains("cache: failed", "<p>See docs/guides/lessons.md#a-stale-cache");
  }

  @Test
  @DisplayName("A chart promises kills only if it has some, and has those after its last request")
  void marksKills() {
    StageEvent first = new StageEvent.Return(0, "order-1");

    assertThat(page(failed(STALE, true, first))).doesNotContain("marks a kill");
    assertThat(page(failed(STALE, true, first, new StageEvent.Kill(5_000_000_000L, "order-3"))))
        .contains("marks a kill", "\"marks\":[0.");
  }

  @Test
  @DisplayName("A remark does not read as the reason of a failure, and no unknown cause is shown")
  void keepsRemarkApart() {
    GradeFinding unexplained = new GradeFinding("Tux is gone.", List.of(), "", "", STALE.more());

    assertThat(failed(unexplained, true).text(false).lines())
        .containsExactly(
            "cache     failed",
            "  Tux is gone.",
            "    and 2 more like this",
            "  Remark: a cache was seen");
  }

  @Test
  @DisplayName("Replicas that are wrong in the same way are not said to differ")
  void saysWhetherReplicasDiffer() {
    assertThat(report(failed(STALE, true)).conclusions().get(1)).endsWith("? No, in: cache.");
    assertThat(report(failed(STALE, false)).conclusions().get(1)).contains("? Yes, but");
  }
}
