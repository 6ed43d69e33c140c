package toystore.node.http;

import io.helidon.http.HeaderName;
import io.helidon.http.Headers;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Reads header fields whose value is a list (RFC 9110 §5.6.1). */
public final class ListField {
  private ListField() {}

  /** The elements of all fields with the given name. Empty elements are ignored. */
  static Stream<String> elements(Headers headers, HeaderName name) {
    return headers.all(name, List::of).stream()
        .flatMap(value -> Arrays.stream(value.split(",", -1)))
        .map(String::strip)
        .filter(element -> !element.isEmpty());
  }

  /**
   * Returns whether a header such as {@code Accept: text/html, application/json;q=0.5} lists the
   * given element with a weight ({@code q}) above 0.
   */
  public static boolean lists(Headers headers, HeaderName name, String element) {
    return headers.contains(name)
        && elements(headers, name)
            .map(value -> value.replace(" ", "").split(";", 2))
            .anyMatch(parts ->
                parts[0].equalsIgnoreCase(element)
                    && (parts.length == 1 || !parts[1].matches("(.*;)?q=0(\\.0*)?(;.*)?")));
  }
}
