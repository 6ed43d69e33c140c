package toystore.node.access;

import java.util.EnumSet;
import java.util.Set;
import toystore.db.log.tls.PeerRole;
import toystore.runtime.authority.TokenRole;

/** The permissions that a client can have. Each route of a node requires one of them. */
public enum Access {
  /** Reading the health and the metrics of a node. */
  MONITOR,
  /** Reading products, pools and the static files of the web pages through a front end. */
  BROWSE,
  /** Reading orders and the state of the store through a front end. */
  READ,
  /** Buying through a front end. */
  BUY,
  /** Admitting tickets. */
  ADMIT,
  /** Cancelling orders, and reading who has bought what. */
  SELL,
  /** Operating the store, and reading what a single node has stored. */
  OPERATE,
  /** Taking part in the protocols between nodes. */
  NODE;

  /** What the owner of a certificate may do. */
  static Set<Access> of(PeerRole role) {
    return switch (role) {
      case CATALOG, ORDER, FRONTEND -> EnumSet.allOf(Access.class);
      case OPERATOR -> EnumSet.range(MONITOR, OPERATE);
      case MONITOR -> EnumSet.of(MONITOR);
    };
  }

  /** What a client with an access token may do. */
  static Set<Access> of(TokenRole role) {
    return switch (role) {
      case READ -> EnumSet.of(BROWSE, READ);
      case BUY -> EnumSet.of(BROWSE, READ, BUY);
      case DOOR -> EnumSet.of(BROWSE, ADMIT);
      case SELL -> EnumSet.range(BROWSE, SELL);
      case OPERATE -> EnumSet.range(MONITOR, OPERATE);
    };
  }
}
