/** A disk in memory that loses power, fails and hangs on command. */
@NullMarked
package toystore.tests.support.disk;

import org.jspecify.annotations.NullMarked;
