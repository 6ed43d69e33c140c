/** The suites of the long tests. */
@NullMarked
package toystore.tests.support.suites;

import org.jspecify.annotations.NullMarked;
