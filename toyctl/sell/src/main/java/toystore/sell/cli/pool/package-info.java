/** The commands for pools and their draws. */
@NullMarked
package toystore.sell.cli.pool;

import org.jspecify.annotations.NullMarked;
