/** The commands that change which replicas a store has, or their engine. */
@NullMarked
package toystore.toyctl.cli.membership;

import org.jspecify.annotations.NullMarked;
