/**
 * The main class of {@code toyctl} and the list of its core commands. Each subpackage covers one
 * subject.
 */
@NullMarked
package toystore.toyctl.cli;

import org.jspecify.annotations.NullMarked;
