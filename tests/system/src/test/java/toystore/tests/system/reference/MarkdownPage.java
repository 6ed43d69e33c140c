package toystore.tests.system.reference;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A generated page of the manual. */
final class MarkdownPage {
  private final StringBuilder text = new StringBuilder();

  MarkdownPage(String title, String source) {
    add("# " + title);
    add("<!-- Generated from " + source + ". CONTRIBUTING.md says how to renew it. -->");
  }

  /** Adds a heading, a paragraph or a block, unless it is empty. */
  void add(String block) {
    if (!block.isBlank()) {
      text.append(block.strip()).append("\n\n");
    }
  }

  /** Adds a table, unless it has no rows. */
  void table(List<String> header, List<List<String>> rows) {
    if (!rows.isEmpty()) {
      String rule = "|" + "---|".repeat(header.size()) + "\n";
      add(row(header) + rule + rows.stream().map(MarkdownPage::row).collect(Collectors.joining()));
    }
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.strip().replaceAll("\\s+", " ").replace("|", "\\|"))
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  /** A link to a heading of the same page. */
  static String link(String label, String heading) {
    String anchor = heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "");
    return "[" + label + "](#" + anchor.replace(' ', '-') + ")";
  }

  static String code(String text) {
    return "`" + text + "`";
  }

  @Override
  public String toString() {
    return text.toString().strip() + "\n";
  }
}
