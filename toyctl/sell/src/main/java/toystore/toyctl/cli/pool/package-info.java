/** The commands for pools and their draws. */
@NullMarked
package toystore.toyctl.cli.pool;

import org.jspecify.annotations.NullMarked;
