package toystore.lab.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import toystore.toyctl.cluster.HtmlText;

/**
 * Converts sections of this project's manual, which is in the directory {@code home}, from Markdown
 * to HTML. The grader's report page embeds these sections, because the page is read on computers
 * that may not have the manual. The conversion supports only the Markdown features that these
 * sections use, and replaces each link with its text.
 */
record Manual(Path home) {
  private static final String STAGES = "docs/reference/grading.md#stages";
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```\\w*\n(.*?)^```|\\S.*?(?=\n\n|\\z)");
  private static final Pattern CELL_BORDER = Pattern.compile("\\|");
  private static final Pattern SPAN =
      Pattern.compile("`(.+?)`|\\*\\*(.+?)\\*\\*|\\*(.+?)\\*|\\[(.+?)]\\(.+?\\)");

  /**
   * Returns one section as HTML, given its file and anchor, such as {@code
   * docs/guides/lessons.md#a-stale-cache}.
   */
  String section(String location) {
    String text = String.join("\n", lines(location));
    if (text.isEmpty()) {
      return "<p>See " + location + " in the toy store's manual.</p>";
    }
    return BLOCK
        .matcher(HtmlText.escape(text))
        .results()
        .map(block -> block.group(1) == null ? prose(block.group()) : tag("pre", block.group(1)))
        .collect(
            Collectors.joining(
                "\n",
                "<p>From " + location.split("#", 2)[0] + " in the toy store's manual:</p>\n",
                ""));
  }

  /**
   * Returns HTML that describes what a test stage does and what it requires of the store. The text
   * comes from the stage's row in the manual's table of stages.
   */
  String stage(GradeStage stage) {
    return lines(STAGES).stream()
        .filter(line -> line.startsWith("| `" + stage.label() + "`"))
        .map(row -> cells(HtmlText.escape(row)))
        .map(cells ->
            "<p><b>What it does.</b> %s</p>\n<p><b>What must hold.</b> %s</p>"
                .formatted(cells.get(1), cells.get(2)))
        .collect(Collectors.joining());
  }

  /**
   * Returns the Markdown lines of a section, or an empty list if the file or the section is
   * missing.
   */
  private List<String> lines(String location) {
    String[] fileAndAnchor = location.split("#", 2);
    try {
      return Files.readAllLines(home.resolve(fileAndAnchor[0])).stream()
          .dropWhile(line -> !line.equalsIgnoreCase("## " + fileAndAnchor[1].replace('-', ' ')))
          .skip(1)
          .takeWhile(line -> !line.startsWith("## "))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** Converts a Markdown paragraph or table to HTML. */
  private static String prose(String block) {
    if (!block.startsWith("|")) {
      return tag("p", inline(block));
    }
    List<String> rows = block.lines().toList();
    String body = rows.stream().skip(2).map(row -> row("td", row)).collect(Collectors.joining());
    return tag("table", row("th", rows.getFirst()) + body);
  }

  private static String row(String kind, String row) {
    return tag(
        "tr", cells(row).stream().map(cell -> tag(kind, cell)).collect(Collectors.joining()));
  }

  private static List<String> cells(String row) {
    return CELL_BORDER.splitAsStream(row).skip(1).map(cell -> inline(cell.strip())).toList();
  }

  private static String inline(String text) {
    return SPAN.matcher(text)
        .replaceAll(span ->
            Matcher.quoteReplacement(
                switch (span.group().charAt(0)) {
                  case '`' -> tag("code", span.group(1));
                  case '[' -> inline(span.group(4));
                  default ->
                      span.group(2) == null
                          ? tag("i", inline(span.group(3)))
                          : tag("b", inline(span.group(2)));
                }));
  }

  private static String tag(String name, String html) {
    return "<" + name + ">" + html + "</" + name + ">";
  }
}
