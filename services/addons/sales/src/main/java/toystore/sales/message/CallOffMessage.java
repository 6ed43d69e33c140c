package toystore.sales.message;

import org.jspecify.annotations.Nullable;
import toystore.protocol.calloff.CallOffChoices;
import toystore.protocol.codec.CborRecord;

/**
 * Asks the order leader to work on a call-off for a while.
 *
 * @param number the call-off to continue, or null if the request may begin one
 * @param amounts whether the shop obeys the fields "amount" and "pay_back"
 * @param by the name of the client
 * @param budgetMs how long the front end waits for the answer
 */
public record CallOffMessage(
    String pool,
    @Nullable Long number,
    CallOffChoices choices,
    boolean dryRun,
    boolean amounts,
    @Nullable String by,
    long budgetMs)
    implements CborRecord {}
