/** Fuzz testing: feeds randomly mutated input to code that parses bytes. */
@NullMarked
package toystore.tests.support.fuzz;

import org.jspecify.annotations.NullMarked;
