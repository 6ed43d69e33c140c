/** The main class of {@code toyctl} and the core's commands. Each package below has one subject. */
@NullMarked
package toystore.toyctl.cli;

import org.jspecify.annotations.NullMarked;
