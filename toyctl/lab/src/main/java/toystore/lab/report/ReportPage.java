package toystore.lab.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import toystore.internal.codec.Json;
import toystore.toyctl.cluster.HtmlText;
import toystore.toyctl.cluster.TextTable;

/**
 * A self-contained HTML page that reports on an experiment with injected faults.
 *
 * @param holds whether the store kept all its promises (its documented guarantees)
 * @param conclusions the conclusions, one paragraph each
 * @param findings a description of each violation of a promise
 * @param sections the charts, tables and measurements, in the order of the page
 */
public record ReportPage(
    String title,
    boolean holds,
    List<String> conclusions,
    List<String> findings,
    List<Section> sections) {
  /**
   * The maximum number of entries (such as table rows) that a section may have without being
   * collapsed by {@link Section#foldIfLong}. The user must click a collapsed section to see its
   * content.
   */
  private static final int MAX_OPEN_ENTRIES = 15;

  static final String STYLE =
      """
      :root { color-scheme: light dark; --back: #fff; --text: #1c1c1c; --soft: #595959;
        --rule: #c8c8c8; --curve: #1a5fb4; --area: #9cc0ea; --fault: #b3141d; --good: #17692e; }
      @media (prefers-color-scheme: dark) { :root { --back: #17191c; --text: #ececec;
        --soft: #b0b0b0; --rule: #4a4d52; --curve: #a9cdf8; --area: #35608f; --fault: #ff8a80;
        --good: #7fd699; } }
      body { font: 15px/1.5 system-ui, sans-serif; margin: 2em auto; max-width: 68em;
        padding: 0 1em; background: var(--back); color: var(--text); }
      h2 { font-size: 1.25em; margin: 1.6em 0 .4em; }
      summary { cursor: pointer; margin: 1.6em 0 .4em; } summary h2 { display: inline; }
      .yes { color: var(--good); } .no { color: var(--fault); }
      .scroll { overflow-x: auto; }
      table { border-collapse: collapse; font-size: .93em; }
      th, td { border-bottom: 1px solid var(--rule); padding: .25em .7em; text-align: left;
        vertical-align: bottom; }
      th { font-weight: 600; line-height: 1.25; }
      td { min-width: 5.5em; } .n { text-align: right; min-width: 0; }
      pre { font-size: .87em; white-space: pre-wrap; overflow-wrap: anywhere; }
      td a { display: inline-block; padding: .2em 0; }
      code { overflow-wrap: anywhere; }
      figure { margin: 1em 0 2em; } figcaption { margin-bottom: .8em; }
      .row { display: grid; grid-template-columns: 16em 1fr; gap: 1em; font-size: .87em;
        line-height: 1.35; }
      .name { color: var(--soft); } .name b { color: var(--text); }
      .plot { position: relative; margin: 0 24px 0 56px; }
      [data-plot] { overflow: hidden; } .u-wrap { position: relative; }
      .u-over, .u-under, .u-axis { position: absolute; } canvas { width: 100%; height: 100%; }
      .mark { position: absolute; height: 100%; border-left: 1px dashed var(--fault); }
      .key { display: inline-block; width: 1.6em; vertical-align: middle; }
      .key.line { border-top: 2px solid var(--curve); }
      .key.s1 { border-top: 2px dashed var(--text); }
      .key.s2 { border-top: 2px dotted var(--fault); }
      .key.area { height: .8em; background: var(--area); }
      .span .plot { border-bottom: 1px dotted var(--rule); min-height: .9em; }
      .span i { position: absolute; top: 25%; height: 50%; min-width: 3px;
        background: var(--curve); }
      .span .fault { background: var(--fault); }
      .axis { text-align: center; }
      @media (max-width: 45em) { .row { grid-template-columns: 1fr; gap: 0; } }
      """;

  /**
   * A part of the page under its own heading.
   *
   * @param folded whether the content is hidden until the reader opens it
   * @param html the content as HTML
   */
  public record Section(String heading, boolean folded, String html) {
    public static Section lines(String heading, List<LineChart> charts) {
      return new Section(
          heading, false, charts.stream().map(LineChart::html).collect(Collectors.joining()));
    }

    public static Section charts(String heading, List<PurchaseChart> charts) {
      return new Section(
          heading, false, charts.stream().map(PurchaseChart::html).collect(Collectors.joining()));
    }

    /**
     * Returns a section with a chart of several lines over time. The area below the first line is
     * filled. A vertical dashed line marks each time in {@code marksMs}.
     */
    public static Section overTime(
        String heading,
        String caption,
        List<Long> timesMs,
        List<Long> marksMs,
        List<LineChart.Line> lines) {
      double length = (double) (timesMs.getLast() - timesMs.getFirst());
      Plot plot =
          new Plot(
              timesMs,
              List.of(),
              false,
              marksMs.stream().map(ms -> (ms - timesMs.getFirst()) / length).toList(),
              lines.stream()
                  .map(line ->
                      new Plot.Curve(line.name(), line.equals(lines.getFirst()), line.heights()))
                  .toList());
      return new Section(
          heading, false, Plot.figure(caption, plot.html(heading), "time since the start"));
    }

    /** Returns a section with a table and a note that explains the table. */
    public static Section table(String heading, String note, TextTable table) {
      return new Section(
          heading,
          false,
          "<p>" + HtmlText.escape(note) + "</p><div class=\"scroll\">" + table.html() + "</div>");
    }

    public static Section text(String heading, String text) {
      return new Section(heading, false, "<pre>" + HtmlText.escape(text) + "</pre>");
    }

    /** Returns this section, collapsed if it has more than {@code MAX_OPEN_ENTRIES} entries. */
    public Section foldIfLong(int entries) {
      return entries > MAX_OPEN_ENTRIES ? fold() : this;
    }

    public Section fold() {
      return new Section(heading, true, html);
    }

    private String page() {
      String title = "<h2>" + HtmlText.escape(heading) + "</h2>";
      return folded
          ? "<details><summary>" + title + "</summary>" + html + "</details>"
          : title + html;
    }
  }

  public ReportPage {
    conclusions = List.copyOf(conclusions);
    findings = List.copyOf(findings);
    sections = List.copyOf(sections);
  }

  /**
   * Writes the page to {@code file}. Also writes {@code report} as JSON to a file with the same
   * name and the extension {@code .json}.
   */
  public static void write(Path file, Object report, ReportPage page) throws IOException {
    Path parent = file.toAbsolutePath().getParent();
    if (parent != null) {
      Files.createDirectories(parent);
    }
    Files.writeString(file, page.html(), UTF_8);
    Files.write(sibling(file, ".json"), Json.toJson(report));
  }

  /**
   * Returns the path of a file in the same directory and with the same name, but with another
   * extension.
   */
  public static Path sibling(Path file, String ending) {
    String name = String.valueOf(file.getFileName());
    int dot = name.lastIndexOf('.');
    return file.resolveSibling((dot > 0 ? name.substring(0, dot) : name) + ending);
  }

  public String html() {
    return html(
        "<p class=\"%s\"><strong>%s</strong></p>"
            .formatted(
                holds ? "yes" : "no", holds ? "✔ All promises held." : "✘ A promise was broken."));
  }

  /**
   * Returns the HTML of the page with a custom verdict below the title.
   *
   * @param verdict HTML that replaces the usual line about whether all promises held
   */
  public String html(String verdict) {
    return """
    <!doctype html>
    <html lang="en"><head><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>%s</title>
    <style>
    %s</style></head><body>
    <h1>%s</h1>
    %s
    %s
    %s
    %s
    %s</body></html>
    """
        .formatted(
            HtmlText.escape(title),
            STYLE,
            HtmlText.escape(title),
            verdict,
            paragraphs(conclusions),
            findings.isEmpty() ? "" : "<h2>Violations</h2>" + paragraphs(findings),
            sections.stream().map(Section::page).collect(Collectors.joining("\n")),
            Plot.scripts());
  }

  private static String paragraphs(List<String> texts) {
    return texts.stream()
        .map(text -> "<p>" + HtmlText.escape(text) + "</p>")
        .collect(Collectors.joining("\n"));
  }

  static String resource(String name) {
    try (InputStream file = ReportPage.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(file, name).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name, e);
    }
  }
}
