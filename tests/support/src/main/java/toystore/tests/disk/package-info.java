/** A disk in memory that loses power, fails and hangs on command. */
@NullMarked
package toystore.tests.disk;

import org.jspecify.annotations.NullMarked;
