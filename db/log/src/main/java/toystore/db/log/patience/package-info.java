/**
 * Extends timeouts while a machine is slow. Both engines, the calls between nodes, and toyctl use
 * this package.
 */
@NullMarked
package toystore.db.log.patience;

import org.jspecify.annotations.NullMarked;
