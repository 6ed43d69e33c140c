package toystore.node.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import org.jspecify.annotations.Nullable;

/**
 * How the product cache has handled a request, as reported in the header {@code Cache-Status} (RFC
 * 9211).
 */
public enum CacheStatus {
  HIT("hit", "cache hit"),
  MISS("fwd=uri-miss", "cache miss"),
  /**
   * The cache is off, or the request asks for a view of the product that is never cached, such as
   * the full view.
   */
  BYPASS("fwd=bypass", "cache not used"),
  /**
   * The catalog is down, and the setting {@code cache.serve-stale} has allowed the front end to
   * answer with the last known state of the product.
   */
  STALE("hit; detail=stale", "stale cache hit");

  @SuppressWarnings("ImmutableEnumChecker") // A cached header never changes.
  private final Header header;

  private final String words;

  CacheStatus(String parameters, String words) {
    this.header = HeaderValues.createCached("Cache-Status", "toystore; " + parameters);
    this.words = words;
  }

  public Header header() {
    return header;
  }

  String inWords() {
    return words;
  }

  static @Nullable CacheStatus in(Headers headers) {
    for (CacheStatus status : values()) {
      if (headers.contains(status.header)) {
        return status;
      }
    }
    return null;
  }
}
