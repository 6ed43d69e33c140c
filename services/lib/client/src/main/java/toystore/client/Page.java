package toystore.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list. A page can be short or empty even if more pages follow.
 *
 * @param next the value of {@code after} for the next page, or null after the last page
 */
public record Page<T>(List<T> items, @Nullable String next) {}
