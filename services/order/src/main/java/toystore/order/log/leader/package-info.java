/** What the order leader does for all features: proposals, hold ids and periodic work. */
@NullMarked
package toystore.order.log.leader;

import org.jspecify.annotations.NullMarked;
