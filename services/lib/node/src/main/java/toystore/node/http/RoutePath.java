package toystore.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.common.parameters.Parameters;
import io.helidon.common.uri.UriPath;
import io.helidon.http.PathMatcher;
import io.helidon.http.PathMatchers;
import io.helidon.http.RoutedPath;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Matches the path of a route. Segments can be parameters, as in {@code /products/{name}} and
 * {@code /orders/{number}/origin}. The last segment can be a star, which stands for one or more
 * segments, as in {@code /page/*}.
 *
 * <p>Each segment is decoded after the path was split, as RFC 3986 requires in section 2.4. So a
 * segment can contain any character, even an encoded slash. The matchers of Helidon 4.5 would take
 * an encoded slash for the end of the segment, remove everything after a semicolon, resolve {@code
 * ..}, and fail for characters that browsers do not encode, such as {@code [}.
 *
 * <p>Helidon's rules would also let a client reach a path that a reverse proxy blocks. The client
 * would send a path that the proxy allows, and Helidon would turn it into the blocked path.
 */
final class RoutePath implements PathMatcher {
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}([^{]*)");

  /**
   * The name of a parameter, and the literal text that comes after it in the route, up to the next
   * parameter or the end.
   */
  private record Parameter(String name, String suffix) {}

  /** The path of the route up to its first parameter. */
  private final String fixed;

  private final List<Parameter> parameters;

  /**
   * Whether the route ends with a star, and so matches all longer paths that begin with {@link
   * #fixed}.
   */
  private final boolean folder;

  /** Creates a matcher for a path in the notation of Helidon. */
  RoutePath(String path) {
    int brace = path.indexOf('{');
    this.folder = path.endsWith("/*");
    this.fixed =
        folder
            ? path.substring(0, path.length() - 1)
            // The root becomes "", because match() ignores a trailing slash.
            : path.equals("/") ? "" : brace < 0 ? path : path.substring(0, brace);
    this.parameters =
        PARAMETER.matcher(path).results().map(m -> new Parameter(m.group(1), m.group(2))).toList();
  }

  /**
   * Compares a request's path with the path of this route. A slash at the end of the request's path
   * makes no difference: the responses to /orders and /orders/ are the same.
   */
  @Override
  public PathMatchers.MatchResult match(UriPath path) {
    String raw = path.rawPath();
    if (folder) {
      return raw.length() > fixed.length() && raw.startsWith(fixed)
          ? accepted(path, Parameters.empty("path"))
          : PathMatchers.MatchResult.notAccepted();
    }
    int end = raw.endsWith("/") ? raw.length() - 1 : raw.length();
    if (parameters.isEmpty()) {
      return isFixed(raw, end)
          ? accepted(path, Parameters.empty("path"))
          : PathMatchers.MatchResult.notAccepted();
    }
    Map<String, String> values = values(raw, end, parameters.size());
    return values == null
        ? PathMatchers.MatchResult.notAccepted()
        : accepted(path, Parameters.createSingleValueMap("path", values));
  }

  /**
   * Matches the first {@code end} characters of a path against the route, up to and including its
   * first {@code count} parameters. Returns the values of these parameters, or null if the path
   * does not match.
   */
  private @Nullable Map<String, String> values(String raw, int end, int count) {
    if (count == 0) {
      return isFixed(raw, end) ? new HashMap<>() : null;
    }
    Parameter last = parameters.get(count - 1);
    int valueEnd = end - last.suffix().length();
    if (!raw.startsWith(last.suffix(), valueEnd)) {
      return null;
    }
    int begin = raw.lastIndexOf('/', valueEnd - 1) + 1;
    Map<String, String> values = begin < valueEnd ? values(raw, begin, count - 1) : null;
    if (values != null) {
      values.put(last.name(), decode(raw.substring(begin, valueEnd)));
    }
    return values;
  }

  /** Whether the first {@code end} characters of a path equal {@link #fixed} after decoding. */
  private boolean isFixed(String raw, int end) {
    if (end == fixed.length() && raw.startsWith(fixed)) {
      return true;
    }
    return raw.indexOf('%', 0, end) >= 0
        // An encoded slash is part of a segment, so it stays encoded.
        && decode(raw.substring(0, end).replace("%2f", "%2F").replace("%2F", "%252F"))
            .equals(fixed);
  }

  private static PathMatchers.MatchResult accepted(UriPath path, Parameters parameters) {
    return new PathMatchers.MatchResult(true, new Matched(path, parameters));
  }

  private static String decode(String segment) {
    // Escape plus signs, because URLDecoder would turn them into spaces. That rule applies only to
    // a query, not to a path.
    return segment.indexOf('%') < 0
        ? segment
        : URLDecoder.decode(segment.replace("+", "%2B"), UTF_8);
  }

  @Override
  public PathMatchers.PrefixMatchResult prefixMatch(UriPath path) {
    return PathMatchers.PrefixMatchResult.notAccepted();
  }

  /** The matched path and its parameters. */
  private record Matched(UriPath whole, Parameters pathParameters) implements RoutedPath {
    @Override
    public String rawPath() {
      return whole.rawPath();
    }

    @Override
    public String rawPathNoParams() {
      return whole.rawPathNoParams();
    }

    @Override
    public String path() {
      return decode(whole.rawPath());
    }

    @Override
    public Parameters matrixParameters() {
      return whole.matrixParameters();
    }

    @Override
    public RoutedPath absolute() {
      return this;
    }

    @Override
    public void validate() {
      whole.validate();
    }
  }
}
