/** Ports for tests that start servers. */
@NullMarked
package toystore.tests.ports;

import org.jspecify.annotations.NullMarked;
