/** Timeouts that follow a slow machine, for both engines, for calls and for toyctl. */
@NullMarked
package toystore.db.log.patience;

import org.jspecify.annotations.NullMarked;
