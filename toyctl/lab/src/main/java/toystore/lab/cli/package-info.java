/**
 * The commands for demos, fault tests and measurements, which {@code toyctl} finds on its class
 * path.
 */
@NullMarked
package toystore.lab.cli;

import org.jspecify.annotations.NullMarked;
