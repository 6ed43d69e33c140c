package toystore.client;

import org.jspecify.annotations.Nullable;
import toystore.protocol.api.Added;

/**
 * Whether people can buy; see {@link ToyStore#health}.
 *
 * @param reason why they cannot, or null if they can
 */
public record Health(boolean canBuy, @Added @Nullable String reason) {}
