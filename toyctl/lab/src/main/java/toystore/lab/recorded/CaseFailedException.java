package toystore.lab.recorded;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a {@link RecordedCase} has failed: the store behaved differently from the reference
 * system, an earlier toy store whose answers this store must reproduce.
 */
public final class CaseFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CaseFailedException(String message) {
    super(message);
  }

  /** Throws this exception if the actual value is not the expected one. */
  static void expect(String what, @Nullable Object actual, @Nullable Object expected) {
    if (!Objects.equals(actual, expected)) {
      throw new CaseFailedException(what + " should be " + expected + ", but is " + actual);
    }
  }

  /** Throws this exception if the condition is false. */
  static void expectThat(String what, boolean holds) {
    if (!holds) {
      throw new CaseFailedException(what);
    }
  }
}
