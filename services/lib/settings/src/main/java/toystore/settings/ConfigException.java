package toystore.settings;

import org.jspecify.annotations.Nullable;

/** Reports an invalid setting. The message of the exception names the setting and the reason. */
public final class ConfigException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ConfigException(String message) {
    this(message, null);
  }

  public ConfigException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  static void require(boolean valid, String message) {
    if (!valid) {
      throw new ConfigException(message);
    }
  }
}
