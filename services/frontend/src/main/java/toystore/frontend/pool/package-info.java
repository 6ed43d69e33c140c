/** The queries for pools. */
@NullMarked
package toystore.frontend.pool;

import org.jspecify.annotations.NullMarked;
