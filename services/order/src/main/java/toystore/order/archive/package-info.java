/** What an order replica keeps of the orders that were archived and dropped. */
@NullMarked
package toystore.order.archive;

import org.jspecify.annotations.NullMarked;
