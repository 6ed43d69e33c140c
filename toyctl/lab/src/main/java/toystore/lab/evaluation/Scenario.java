package toystore.lab.evaluation;

import com.fasterxml.jackson.annotation.JsonValue;

/** The conditions under which an evaluation measures the store. */
public enum Scenario {
  CACHE("cache on"),
  NO_CACHE("cache off"),
  CRASHES("cache on, crashes");

  private final String words;

  Scenario(String words) {
    this.words = words;
  }

  @JsonValue
  @Override
  public String toString() {
    return words;
  }
}
