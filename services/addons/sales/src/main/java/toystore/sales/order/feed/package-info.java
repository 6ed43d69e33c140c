/** The feed of events, which merges the orders and the journal. */
@NullMarked
package toystore.sales.order.feed;

import org.jspecify.annotations.NullMarked;
