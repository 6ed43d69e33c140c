/** A JUnit extension that gives the tests of a shop a real store. */
@NullMarked
package toystore.junit;

import org.jspecify.annotations.NullMarked;
