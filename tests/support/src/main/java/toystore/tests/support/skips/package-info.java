/** Tells the user which tests a build has skipped. */
@NullMarked
package toystore.tests.support.skips;

import org.jspecify.annotations.NullMarked;
