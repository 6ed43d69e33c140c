/** The entry of the add-on for servers and hosts. */
@NullMarked
package toystore.toyctl.cli.deploy;

import org.jspecify.annotations.NullMarked;
