package toystore.internal.codec;

import java.io.IOException;
import tools.jackson.core.JacksonException;

/**
 * Converts the unchecked exceptions of Jackson into checked ones. The store recognises a damaged
 * file, a full disk and a bad request by an {@link IOException}. An unchecked exception would
 * bypass the code that handles these cases.
 */
public final class JacksonCalls {
  /** Reads something with Jackson. */
  @FunctionalInterface
  public interface Query<T> {
    T get() throws IOException;
  }

  /** Writes or closes something with Jackson. */
  @FunctionalInterface
  public interface Action {
    void run() throws IOException;
  }

  /**
   * Signals bytes that Jackson cannot read. The message is Jackson's, and is not meant for users.
   */
  public static final class MalformedDataException extends IOException {
    private MalformedDataException(JacksonException cause) {
      super(cause.getMessage(), cause);
    }
  }

  private JacksonCalls() {}

  public static <T> T get(Query<T> query) throws IOException {
    try {
      return query.get();
    } catch (JacksonException e) {
      throw checked(e);
    }
  }

  public static void run(Action action) throws IOException {
    try {
      action.run();
    } catch (JacksonException e) {
      throw checked(e);
    }
  }

  /**
   * Converts an exception of Jackson. Returns the {@link IOException} of the underlying stream if
   * that stream has failed, and otherwise a {@link MalformedDataException}.
   */
  static IOException checked(JacksonException e) {
    for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException stream) {
        return stream;
      }
    }
    return new MalformedDataException(e);
  }
}
