/** The endpoints with which clients and other nodes read orders and their origin. */
@NullMarked
package toystore.order.read;

import org.jspecify.annotations.NullMarked;
