package toystore.internal.message;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state of one hold, as {@code GET /holds/ID} of the catalog leader returns it.
 *
 * @param logIndex the index of the entry of the catalog's Raft log that ended the hold, or null if
 *     the hold is open or unknown
 */
public record HoldStatus(UUID holdId, State state, @Nullable Long logIndex) {
  /** The states of a hold. */
  public enum State {
    /** The catalog does not know the outcome of the hold yet. */
    @JsonProperty("open")
    OPEN,
    /** An order refers to the hold, and its stock counts as sold. */
    @JsonProperty("settled")
    SETTLED,
    /** No order can ever refer to the hold, and its stock can be bought again. */
    @JsonProperty("released")
    RELEASED,
    /**
     * The catalog has no record of the hold. It deletes the records of ended holds after {@code
     * catalog.retention}.
     */
    @JsonProperty("unknown")
    UNKNOWN
  }
}
