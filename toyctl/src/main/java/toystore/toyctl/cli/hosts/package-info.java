/** The commands with which a person sets up a store on several hosts. */
@NullMarked
package toystore.toyctl.cli.hosts;

import org.jspecify.annotations.NullMarked;
