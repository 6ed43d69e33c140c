package toystore.tests.system.reference;

import static toystore.tests.system.reference.MarkdownPage.code;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the settings with the comments of their file, which a YAML parser would drop. */
final class SettingsReference {
  /** A key with the comment above it, and with its value or the items of its list. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?m)^(?<comment>(?: *#.*\n)*)(?<indent> *)(?<key>[a-z-]+):(?<value>.*)(?<items>(?:\n +- .*)*)");

  private SettingsReference() {}

  static String of(String yaml) {
    MarkdownPage page = new MarkdownPage("Settings", "config/toystore.yaml");
    page.add(
        "Write the settings that you change into a YAML file, and start the store with `--config"
            + " FILE`. The setting `cache.size` is the key `size` in the section `cache`. Durations"
            + " are written as `100ms`, `10s`, `5m`, `12h` or `1d`. [toyctl](./toyctl.md#settings)"
            + " says how environment variables override the file.");
    List<List<String>> rows = new ArrayList<>();
    String section = "";
    page.add("## General");
    Matcher setting = SETTING.matcher(yaml);
    while (setting.find()) {
      String comment = setting.group("comment").replaceAll("(?m)^ *# ?", "");
      String value = setting.group("value").strip();
      if (value.isEmpty() && setting.group("items").isEmpty()) {
        table(page, rows);
        section = setting.group("key") + ".";
        page.add("## " + setting.group("key"));
        page.add(comment.replace('\n', ' '));
      } else {
        // One comment can explain several keys.
        String meaning = comment.isEmpty() ? "See the setting above." : comment;
        rows.add(
            List.of(
                code((setting.group("indent").isEmpty() ? "" : section) + setting.group("key")),
                value.isEmpty() ? "see [the file](../../config/toystore.yaml)" : code(value),
                meaning));
      }
    }
    table(page, rows);
    return page.toString();
  }

  private static void table(MarkdownPage page, List<List<String>> rows) {
    page.table(List.of("setting", "default", "meaning"), rows);
    rows.clear();
  }
}
