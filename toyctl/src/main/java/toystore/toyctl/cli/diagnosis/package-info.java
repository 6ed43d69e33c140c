/** The commands with which a person finds out what a store does and what is wrong with it. */
@NullMarked
package toystore.toyctl.cli.diagnosis;

import org.jspecify.annotations.NullMarked;
