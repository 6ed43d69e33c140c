package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.Coded;

/** Whether a product that is sold out refills itself. */
public enum RestockPolicy implements Coded {
  AUTO(0),
  NEVER(1);

  private final int code;

  RestockPolicy(int code) {
    this.code = code;
  }

  /**
   * The policy with this name.
   *
   * @throws ApiException with status 400 if there is none
   */
  public static RestockPolicy named(@Nullable String name) {
    return Stream.of(values())
        .filter(policy -> policy.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> ApiException.badRequest("restock must be auto or never"));
  }

  @Override
  public int code() {
    return code;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
