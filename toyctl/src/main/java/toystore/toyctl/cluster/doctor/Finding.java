package toystore.toyctl.cluster.doctor;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * The result of one check.
 *
 * @param check what was checked, such as "disk space"
 * @param details what was measured, and what to do about a problem
 */
public record Finding(String check, Result result, String details) {
  /** The severity of a finding. */
  public enum Result {
    OK,
    /** The store works, but less well than it could. */
    WARNING,
    /** The store cannot start, or cannot keep one of its guarantees. */
    PROBLEM;

    @JsonValue
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
