package toystore.catalog.hold;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.UUID;

/**
 * A hold that was settled or released.
 *
 * @param settled whether an order refers to the hold; otherwise the hold was released
 * @param logIndex index of the log entry that ended the hold
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record EndedHold(UUID holdId, boolean settled, long logIndex) {}
