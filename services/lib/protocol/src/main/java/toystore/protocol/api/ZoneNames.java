package toystore.protocol.api;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the name of a time zone. */
final class ZoneNames {
  /** In a URL, a plus sign that nobody has encoded arrives as a space. */
  private static final Pattern UTC = Pattern.compile("(?i)Z|UTC?|GMT|(UTC?|GMT)?[-+ ]0?0(:?00)?");

  /** The IANA database has these names, but the JDK's list does not. */
  private static final Map<String, String> UNLISTED =
      Map.of(
          "EST", "America/Panama",
          "MST", "America/Phoenix",
          "HST", "Pacific/Honolulu",
          "ROC", "Asia/Taipei");

  /** One wrong character turns an offset, an abbreviation or a short city into another zone. */
  private static final Pattern LONG_CITY = Pattern.compile("\\D+/[^/\\d]{5,}");

  private ZoneNames() {}

  /**
   * Offsets other than 0 are refused: they ignore summer time, and systems disagree on the sign in
   * UTC+1.
   *
   * @param text null for UTC
   * @throws ApiException with status 400 if no zone has this name
   */
  static ZoneId parse(@Nullable String text) {
    if (text == null || UTC.matcher(text).matches()) {
      return ZoneOffset.UTC;
    }
    Set<String> known = ZoneId.getAvailableZoneIds();
    if (known.contains(text) || UNLISTED.containsKey(text)) {
      return ZoneId.of(text, UNLISTED);
    }
    throw new ApiException(
        new ApiProblem(
            400,
            "zone must be the name of an IANA time zone, such as Europe/Berlin or UTC",
            text,
            meant(text, known)));
  }

  /** Null unless all similar names have the same time. */
  private static @Nullable String meant(String text, Set<String> known) {
    int edits = LONG_CITY.matcher(text).matches() ? 1 : 0;
    List<String> similar =
        known.stream()
            .filter(name -> Spelling.nearest(text, List.of(name), edits) != null)
            .toList();
    return similar.stream().map(name -> ZoneId.of(name).getRules()).distinct().count() == 1
        ? Spelling.nearest(text, similar, edits)
        : null;
  }
}
