/** Sends a front end's requests to a leader, and its reads of orders to any order replica. */
@NullMarked
package toystore.frontend.leader;

import org.jspecify.annotations.NullMarked;
