/**
 * The code with which a replica fetches and reports missed orders, and rebuilds or recovers its
 * state when no other replica has the data.
 */
@NullMarked
package toystore.order.log.recovery;

import org.jspecify.annotations.NullMarked;
