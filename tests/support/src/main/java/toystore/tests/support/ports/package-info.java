/** Ports for tests that start servers. */
@NullMarked
package toystore.tests.support.ports;

import org.jspecify.annotations.NullMarked;
