package toystore.node.access;

import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that has identified itself with a certificate or an access token.
 *
 * @param name the name in its certificate, or the name of its access token
 * @param access the permissions of its role
 * @param permitted checks again whether the client is still authorised; returns false after its
 *     access token was revoked
 */
public record IdentifiedClient(String name, Set<Access> access, BooleanSupplier permitted) {
  /** The client whose request a thread answers. */
  static final ScopedValue<IdentifiedClient> CURRENT = ScopedValue.newInstance();

  /**
   * The client whose request this thread answers. Returns null for an anonymous client, and for all
   * clients if the store does not encrypt its connections.
   */
  public static @Nullable IdentifiedClient current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  /** The name of the {@link #current} client, or null. */
  public static @Nullable String currentName() {
    IdentifiedClient client = current();
    return client == null ? null : client.name();
  }
}
