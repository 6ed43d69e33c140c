/** The laboratory's commands, which {@code toyctl} finds on its class path. */
@NullMarked
package toystore.lab.cli;

import org.jspecify.annotations.NullMarked;
