/** Calls code that reads bytes with inputs that nobody has foreseen. */
@NullMarked
package toystore.tests.support.fuzz;

import org.jspecify.annotations.NullMarked;
