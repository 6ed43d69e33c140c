package toystore.client.cluster;

import java.util.Map;

/**
 * The settings with which a node runs. They are not part of its status, because earlier releases
 * refuse a status with unknown fields.
 *
 * @param values the settings on which all nodes should agree, by key
 */
public record NodeSettings(Map<String, String> values) {
  /** The path on the observe port. */
  public static final String PATH = "/settings";

  public NodeSettings {
    values = Map.copyOf(values);
  }
}
