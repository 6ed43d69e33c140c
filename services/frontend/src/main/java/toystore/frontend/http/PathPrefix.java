package toystore.frontend.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.regex.Pattern;
import toystore.internal.http.ApiException;

/**
 * Reads the path prefix under which a reverse proxy exposes the store, from the header {@code
 * X-Forwarded-Prefix}. Links in responses begin with this prefix.
 */
public final class PathPrefix {
  private static final HeaderName HEADER = HeaderNames.create("X-Forwarded-Prefix");
  private static final int MAX_LENGTH = 200;

  /**
   * A valid prefix. It has no empty segment, because a link that begins with two slashes leads to
   * another host.
   */
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~%@+=-]+)*/?");

  private PathPrefix() {}

  /**
   * Returns the prefix without a trailing slash, or an empty string if the request has no prefix.
   */
  public static String of(ServerRequest request) {
    String prefix = request.headers().value(HEADER).orElse("");
    if (prefix.length() > MAX_LENGTH || !PATH.matcher(prefix).matches()) {
      throw ApiException.badRequest(
          "X-Forwarded-Prefix must be one path like /shop, with at most "
              + MAX_LENGTH
              + " characters; correct the configuration of the proxy");
    }
    return prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix;
  }

  /**
   * Sets the header {@code Link} to the next page of a list, which is at {@code path} below the
   * prefix.
   */
  public static void linkToNext(ServerRequest request, ServerResponse response, String path) {
    response.header(HeaderNames.LINK, "<" + of(request) + path + ">; rel=\"next\"");
  }
}
