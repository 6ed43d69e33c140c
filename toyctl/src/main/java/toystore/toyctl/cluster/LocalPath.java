package toystore.toyctl.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Detects arguments that are valid local paths, but with which the user probably meant something
 * else. Examples are {@code host:dir}, and a path with a {@code ~} that the shell did not expand.
 */
public final class LocalPath {
  /**
   * Matches a path on another host: {@code host:path}, or a Windows network path that begins with
   * two backslashes. As in scp, a colon before the first slash marks the end of a host name.
   * However, a name that contains a time of day, such as {@code backup-12:30}, counts as local.
   */
  private static final Pattern REMOTE =
      Pattern.compile("(?s)(?![^/:@]*\\d\\d:\\d\\d)[^/]*:.*|\\\\\\\\.*");

  private static final Pattern NETWORK_PATH = Pattern.compile("(?s)/(/[^/]+)/.*");

  private LocalPath() {}

  /**
   * Returns the reason why the text is probably not meant as a local path, or null if it looks like
   * an ordinary path.
   */
  public static @Nullable String doubt(String text) {
    if (text.startsWith("~") || text.startsWith("$")) {
      return "begins with " + text.charAt(0) + ", which no shell has expanded";
    }
    Matcher networkPath = NETWORK_PATH.matcher(text);
    return REMOTE.matcher(text).matches()
            || (networkPath.matches() && !Files.exists(Path.of(networkPath.group(1))))
        ? "looks like a path on another host"
        : null;
  }

  /**
   * Returns an error message with advice if the path is suspicious (see {@link #doubt}), or null if
   * it is acceptable. A path that already exists is always acceptable.
   */
  public static @Nullable String refusal(String text) {
    String doubt = doubt(text);
    return doubt == null || Files.exists(Path.of(text))
        ? null
        : "'"
            + TextTable.printable(text)
            + "' "
            + doubt
            + "; give a whole path on this host or on a mounted share, or begin with ./ if you mean this name";
  }

  /**
   * Converts the value of an option to the path of a backup target. Throws a usage error if {@link
   * #refusal} rejects the value.
   */
  public static Path of(String option, String text) {
    String refusal = refusal(text);
    if (refusal != null) {
      throw new ToyctlException(
          ExitCode.USAGE, option, refusal + ". A bucket is s3://BUCKET/PREFIX", null);
    }
    return Path.of(text);
  }
}
