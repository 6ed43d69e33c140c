/** The commands that change which replicas a running store has. */
@NullMarked
package toystore.toyctl.cli.membership;

import org.jspecify.annotations.NullMarked;
