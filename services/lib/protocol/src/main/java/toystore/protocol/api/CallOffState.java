package toystore.protocol.api;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether the call-off of a pool is still running or has finished. */
public enum CallOffState implements Coded {
  RUNNING(0),
  DONE(1);

  private final int code;

  CallOffState(int code) {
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
