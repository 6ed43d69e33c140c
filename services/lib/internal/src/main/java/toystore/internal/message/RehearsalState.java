package toystore.internal.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The present or last rehearsal of a front end.
 *
 * @param reason why it waits, pauses or was given up; otherwise null
 * @param requests the requests that the throwaway store has answered with success
 * @param seconds how long it has run, without its pauses
 */
public record RehearsalState(
    String node, Phase phase, @Nullable String reason, long requests, long seconds) {
  public static final Duration LONGEST = Duration.ofSeconds(90);

  /** How far a rehearsal is. */
  public enum Phase {
    @JsonProperty("none")
    NONE,
    @JsonProperty("waiting")
    WAITING,
    @JsonProperty("running")
    RUNNING,
    @JsonProperty("paused")
    PAUSED,
    @JsonProperty("finished")
    FINISHED,
    @JsonProperty("given-up")
    GIVEN_UP;

    /** Whether the throwaway store exists. */
    public boolean hasCopies() {
      return this == RUNNING || this == PAUSED;
    }

    public boolean isUnderWay() {
      return this == WAITING || hasCopies();
    }
  }

  /** A state without any progress. */
  public static RehearsalState of(String node, Phase phase, @Nullable String reason) {
    return new RehearsalState(node, phase, reason, 0, 0);
  }

  /** The state in words, beginning with the name of the front end. */
  public String sentence() {
    String done = requests + " requests in " + seconds + " s";
    return node
        + switch (phase) {
          case NONE -> " has not rehearsed";
          case WAITING -> " waits to rehearse";
          case RUNNING -> " rehearses a sale: " + done + " so far";
          case PAUSED -> " pauses its rehearsal";
          case FINISHED -> " has rehearsed a sale: " + done;
          case GIVEN_UP -> " has given up its rehearsal" + (requests == 0 ? "" : " after " + done);
        }
        + (reason == null ? "" : ", because " + reason);
  }
}
