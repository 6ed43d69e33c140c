/** The suites of the long tests. */
@NullMarked
package toystore.tests.suites;

import org.jspecify.annotations.NullMarked;
