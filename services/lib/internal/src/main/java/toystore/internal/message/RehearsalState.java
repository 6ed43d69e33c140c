package toystore.internal.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of a front end's current or most recent rehearsal. A rehearsal warms up the JVMs before
 * a sale opens, with simulated purchases in a throwaway store (docs/internals/design/opening.md).
 *
 * @param reason why the rehearsal waits, pauses or was given up; otherwise null
 * @param requests the number of requests that the throwaway store has answered successfully
 * @param seconds how long the rehearsal has run, without its pauses
 */
public record RehearsalState(
    String node, Phase phase, @Nullable String reason, long requests, long seconds) {
  public static final Duration LONGEST = Duration.ofSeconds(90);

  /** The phases of a rehearsal. */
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

    /** Returns whether the throwaway store exists in this phase. */
    public boolean hasThrowawayStore() {
      return this == RUNNING || this == PAUSED;
    }

    public boolean isUnderWay() {
      return this == WAITING || hasThrowawayStore();
    }
  }

  /** Returns a state with no requests and no running time. */
  public static RehearsalState of(String node, Phase phase, @Nullable String reason) {
    return new RehearsalState(node, phase, reason, 0, 0);
  }

  /** Describes this state in a sentence that begins with the name of the front end. */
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
