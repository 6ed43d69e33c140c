package toystore.catalog.hold;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.UUID;

/**
 * A hold that has ended. It was either settled, because its units were sold or reserved, or
 * released, so that its units are on hand again.
 *
 * @param settled true if the hold was settled, false if it was released
 * @param logIndex the index of the Raft log entry that ended the hold
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record EndedHold(UUID holdId, boolean settled, long logIndex) {}
