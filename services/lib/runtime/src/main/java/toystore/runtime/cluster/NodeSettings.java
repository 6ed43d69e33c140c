package toystore.runtime.cluster;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.runtime.authority.CertificateSummary;

/**
 * The settings with which a node runs. They are not part of the node's status, because earlier
 * releases reject a status with unknown fields.
 *
 * @param values the settings that should be equal on all nodes, by the name of the setting
 * @param certificate the certificate that the node presents, or null if it has none
 */
public record NodeSettings(Map<String, String> values, @Nullable CertificateSummary certificate) {
  public NodeSettings {
    values = Map.copyOf(values);
  }
}
