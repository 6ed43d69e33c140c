/** How a replica fetches and reports what it missed, and its part in a recovery. */
@NullMarked
package toystore.order.log.recovery;

import org.jspecify.annotations.NullMarked;
