/**
 * The data in the log entries for call-offs, and for payouts of the money that staff owe to buyers.
 */
@NullMarked
package toystore.internal.stored.calloff;

import org.jspecify.annotations.NullMarked;
