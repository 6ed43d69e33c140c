package toystore.runtime.cluster;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.runtime.authority.CertificateSummary;

/**
 * The settings with which a node runs. They are not part of its status, because earlier releases
 * refuse a status with unknown fields.
 *
 * @param values the settings on which all nodes should agree, by key
 * @param certificate the certificate that the node presents, or null if it has none
 */
public record NodeSettings(Map<String, String> values, @Nullable CertificateSummary certificate) {
  public NodeSettings {
    values = Map.copyOf(values);
  }
}
