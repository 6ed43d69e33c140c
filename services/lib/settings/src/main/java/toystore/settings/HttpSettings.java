package toystore.settings;

import static toystore.settings.ConfigException.require;

import java.time.Duration;
import java.util.List;

/** The settings in the section {@code http}: limits of the requests that a node accepts. */
public record HttpSettings(
    Duration requestDeadline, int maxBodyBytes, List<String> corsOrigins, List<String> hostNames) {
  /**
   * The syntax of a CORS origin exactly as browsers send it: in lower case, without a path, and
   * without the default port. An origin that is configured with any other spelling would never
   * match a request.
   */
  private static final String ORIGIN =
      "(?!http:.*:80$|https:.*:443$)https?://([a-z0-9._-]+|\\[[0-9a-f:]+])(:[1-9][0-9]{0,4})?";

  public HttpSettings {
    require(requestDeadline.toMillis() >= 100, "http.request-deadline must be at least 100ms");
    require(maxBodyBytes >= 1024, "http.max-body-bytes must be at least 1024");
    hostNames = List.copyOf(hostNames);
    for (String name : hostNames) {
      require(
          name.matches("[A-Za-z0-9._-]+"),
          "http.host-names: '"
              + name
              + "' must be like shop.example, without a port or a wildcard");
    }
    corsOrigins = List.copyOf(corsOrigins);
    for (String origin : corsOrigins) {
      require(
          origin.matches(ORIGIN),
          "http.cors-origins: '"
              + origin
              + "' must be like https://shop.example or http://localhost:3000:"
              + " in lower case, without a path, a wildcard or the default port");
    }
  }
}
