package toystore.node.failure;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a node cannot start because it cannot use a host, a port or a directory. The message
 * names the host, the port or the directory.
 */
public final class StartRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StartRefusedException(String message) {
    this(message, null);
  }

  public StartRefusedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
