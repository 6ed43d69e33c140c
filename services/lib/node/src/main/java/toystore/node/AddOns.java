package toystore.node;

import java.util.ServiceLoader;

/**
 * Finds the add-ons of a service, which the service cannot import. Each add-on implements an
 * interface of the service, and names its class in {@code META-INF/services}. The manifest of the
 * service's jar puts the add-on's jar on the class path.
 */
public final class AddOns {
  private AddOns() {}

  /**
   * Returns the add-on that implements this interface, or throws an exception if its jar is
   * missing. No add-on is optional, because a replica that lacked an add-on would apply the Raft
   * log differently from the other replicas.
   */
  public static <T> T find(Class<T> type) {
    return ServiceLoader.load(type, type.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            new IllegalStateException(
                "the class path lacks the jar that implements " + type.getName()));
  }
}
