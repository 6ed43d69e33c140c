package toystore.lab.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import toystore.internal.codec.Json;
import toystore.toyctl.cluster.HtmlText;

/**
 * A self-contained HTML page that shows a recorded simulation step by step. The page forbids the
 * browser to load anything else.
 */
public final class ReplayPage {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z-]+)}");

  private ReplayPage() {}

  /**
   * Creates the page.
   *
   * @param introduction a sentence about the simulation
   * @param command the command that writes this page
   * @param world the recorded simulation, in the form that {@code replay.js} reads
   */
  public static String html(String title, String introduction, String command, Object world) {
    String style = ReportPage.STYLE + ReportPage.resource("replay.css");
    String script = ReportPage.resource("replay.js");
    Map<String, String> parts =
        Map.of(
            "title", HtmlText.escape(title),
            "introduction", HtmlText.escape(introduction),
            "command", HtmlText.escape(command),
            "style", style,
            "style-hash", hash(style),
            "script", script,
            "script-hash", hash(script),
            // Escapes "<". Otherwise a string in the JSON could close the HTML element that
            // contains the JSON.
            "world", new String(Json.toJson(world), UTF_8).replace("<", "\\u003c"));
    return PLACEHOLDER
        .matcher(ReportPage.resource("replay.html"))
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(
                Objects.requireNonNull(parts.get(placeholder.group(1)), placeholder.group())));
  }

  /**
   * Returns the Base64 SHA-256 hash of an inline script or style. The page's Content Security
   * Policy lists this hash to allow the script or style.
   */
  private static String hash(String text) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
      return Base64.getEncoder().encodeToString(hash);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
