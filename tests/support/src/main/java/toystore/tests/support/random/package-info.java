/** The seeds of random tests. */
@NullMarked
package toystore.tests.support.random;

import org.jspecify.annotations.NullMarked;
