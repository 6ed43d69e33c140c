package toystore.config;

import static toystore.config.ConfigException.require;

import java.nio.file.Path;

/**
 * The settings in the section {@code security}.
 *
 * @param certificates the directory with the certificates of the nodes, or an empty string if the
 *     nodes do not encrypt their connections
 * @param anonymous what clients without a certificate and without an access token may do
 * @param requestsPerClient the number of requests that a front end accepts from each client in a
 *     second, or 0 for no limit
 * @param connectionsPerClient the number of connections that a front end accepts from each client
 *     at a time, or 0 for no limit
 */
public record SecuritySettings(
    String certificates, Anonymous anonymous, int requestsPerClient, int connectionsPerClient) {
  /** What a client may do that does not identify itself. */
  public enum Anonymous {
    /** Nothing. */
    NONE,
    /** Read products and orders. */
    READ,
    /** Also buy. */
    BUY
  }

  public SecuritySettings {
    require(
        certificates.isEmpty() || Path.of(certificates).isAbsolute(),
        "security.certificates: '" + certificates + "' is not an absolute path");
    require(
        requestsPerClient >= 0 && requestsPerClient <= 1_000_000,
        "security.requests-per-client must be from 0 to 1000000");
    require(connectionsPerClient >= 0, "security.connections-per-client must not be negative");
  }

  SecuritySettings withoutCertificates() {
    return new SecuritySettings("", anonymous, requestsPerClient, connectionsPerClient);
  }

  /** Whether all connections to and between nodes are encrypted. */
  public boolean encrypted() {
    return !certificates.isEmpty();
  }

  /** The directory with the certificates. Only valid if the connections are encrypted. */
  public Path certificateDirectory() {
    return Path.of(certificates);
  }
}
