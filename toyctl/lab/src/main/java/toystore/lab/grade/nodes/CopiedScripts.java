package toystore.lab.grade.nodes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts the scripts in the copy of a graded store's folder so that they run there. It gives them
 * Unix line endings, makes them executable, and replaces the path of the original folder with that
 * of the copy. A Python virtual environment contains that path in many files.
 *
 * @param originals the different paths that refer to the original folder, such as with and without
 *     resolved symbolic links
 */
record CopiedScripts(List<Path> originals, Path copy, Consumer<String> notes) {
  /**
   * Matches the names of files that are treated as scripts even without a {@code #!} line: files
   * that a shell runs or sources, and the path files that Python's package installers write.
   */
  private static final Pattern NAMES =
      Pattern.compile(".*\\.(sh|env|pth|egg-link)|__editable__.*\\.py|activate");

  private static final long MOST_BYTES = 1 << 20;

  void adapt(Path file) throws IOException {
    if (Files.size(file) > MOST_BYTES || !isScript(file)) {
      return;
    }
    var _ = file.toFile().setExecutable(true);
    String text = Files.readString(file, ISO_8859_1);
    if (text.indexOf(0) >= 0) {
      return;
    }
    String adapted = text.replace("\r\n", "\n");
    if (!adapted.equals(text)) {
      notes.accept("Scripts have the line ends of Windows, which the copy has replaced.");
    }
    for (Path original : originals) {
      adapted =
          adapted.replaceAll(
              "(?<![-\\w./}])" + Pattern.quote(bytes(original)) + "(?![-\\w.])",
              Matcher.quoteReplacement(bytes(copy)));
    }
    if (!adapted.equals(text)) {
      Files.writeString(file, adapted, ISO_8859_1);
    }
  }

  private static boolean isScript(Path file) throws IOException {
    try (InputStream start = Files.newInputStream(file)) {
      return NAMES.matcher(String.valueOf(file.getFileName())).matches()
          || (start.read() == '#' && start.read() == '!');
    }
  }

  /**
   * Returns the UTF-8 bytes of a path as a string with one character for each byte, which is how
   * {@link #adapt} reads the text of a script.
   */
  private static String bytes(Path path) {
    return new String(path.toString().getBytes(UTF_8), ISO_8859_1);
  }
}
