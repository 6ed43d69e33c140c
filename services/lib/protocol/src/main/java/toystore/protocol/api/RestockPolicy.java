package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether the store automatically restocks a product when it is sold out. */
public enum RestockPolicy implements Coded {
  AUTO(0),
  NEVER(1);

  private final int code;

  RestockPolicy(int code) {
    this.code = code;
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
