/** Calls a pool off, and records what staff owe and pay back (docs/internals/design/tickets.md). */
@NullMarked
package toystore.sales.order.calloff;

import org.jspecify.annotations.NullMarked;
