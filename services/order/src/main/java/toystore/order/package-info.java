/** The process of an order replica, which puts the log and the features together. */
@NullMarked
package toystore.order;

import org.jspecify.annotations.NullMarked;
