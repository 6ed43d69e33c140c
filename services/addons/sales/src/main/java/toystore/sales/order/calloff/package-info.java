/**
 * Calls pools off, and records the refunds that staff owe and their payouts
 * (docs/internals/design/tickets.md).
 */
@NullMarked
package toystore.sales.order.calloff;

import org.jspecify.annotations.NullMarked;
