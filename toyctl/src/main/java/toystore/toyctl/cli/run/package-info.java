/** The commands that start and stop the nodes of a store, and show their state. */
@NullMarked
package toystore.toyctl.cli.run;

import org.jspecify.annotations.NullMarked;
