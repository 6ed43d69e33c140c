/** The commands of {@code toyctl}, with one class for each command. */
@NullMarked
package toystore.toyctl.cli;

import org.jspecify.annotations.NullMarked;
