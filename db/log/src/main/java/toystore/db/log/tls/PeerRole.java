package toystore.db.log.tls;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The role of a certificate's owner, which determines what the owner may do in a store. */
public enum PeerRole {
  /** A node of the catalog. */
  CATALOG,
  /** An order replica. */
  ORDER,
  /** A front end. */
  FRONTEND,
  /** A person or program that operates the store with toyctl. */
  OPERATOR,
  /** A program that reads the health and the metrics of the nodes, such as Prometheus. */
  MONITOR;

  /** Whether the owner is a node of the store. */
  public boolean isNode() {
    return this == CATALOG || this == ORDER || this == FRONTEND;
  }

  /** The name of the role in certificates and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The role with this name, or null if there is none. */
  public static @Nullable PeerRole of(String word) {
    for (PeerRole role : values()) {
      if (role.word().equals(word)) {
        return role;
      }
    }
    return null;
  }
}
