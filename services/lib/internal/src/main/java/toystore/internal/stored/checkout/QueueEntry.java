package toystore.internal.stored.checkout;

import org.jspecify.annotations.Nullable;

/**
 * The conditions with which a checkout has entered a queue.
 *
 * @param pool the pool that has the queue
 * @param seconds the length of the reservation, counted from the checkout's turn
 * @param expectedCents the highest total that the buyer accepts when the turn comes, or null for
 *     any total
 * @param early whether the checkout entered before the sale opened. A random draw at the opening
 *     then decides its position
 */
public record QueueEntry(String pool, int seconds, @Nullable Long expectedCents, boolean early) {}
