package toystore.sales.message;

import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.RemovedFlag;
import toystore.internal.stored.calloff.CallOffChoices;

/**
 * Asks the order leader to work on a call-off for a short time. A large call-off needs several such
 * requests.
 *
 * @param number the number of the call-off to continue, or null if the request may begin a new one
 * @param by the name of the client
 * @param budgetMs how long the front end waits for the answer
 */
@RemovedFlag(before = 4)
public record CallOffMessage(
    String pool,
    @Nullable Long number,
    CallOffChoices choices,
    boolean dryRun,
    @Nullable String by,
    long budgetMs)
    implements CborRecord {}
