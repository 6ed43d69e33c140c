package toystore.toyctl.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognises a text that is a valid path, but that a user has meant for another place. */
public final class LocalPath {
  /** As for scp, a colon before the first slash ends a host. That of a time of day does not. */
  private static final Pattern REMOTE =
      Pattern.compile("(?s)(?![^/:@]*\\d\\d:\\d\\d)[^/]*:.*|\\\\\\\\.*");

  private static final Pattern SHARE = Pattern.compile("(?s)/(/[^/]+)/.*");

  private LocalPath() {}

  /** What is doubtful about a path, or null. */
  public static @Nullable String doubt(String text) {
    if (text.startsWith("~") || text.startsWith("$")) {
      return "begins with " + text.charAt(0) + ", which no shell has expanded";
    }
    Matcher share = SHARE.matcher(text);
    return REMOTE.matcher(text).matches()
            || (share.matches() && !Files.exists(Path.of(share.group(1))))
        ? "looks like a place on another host"
        : null;
  }

  /** Why a path must not be created, and what helps, or null. One that exists stays usable. */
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

  /** Returns the path of a place for backups, unless it has a {@link #refusal}. */
  public static Path of(String option, String text) {
    String refusal = refusal(text);
    if (refusal != null) {
      throw new ToyctlException(
          ExitCode.USAGE, option, refusal + ". A bucket is s3://BUCKET/PREFIX", null);
    }
    return Path.of(text);
  }
}
