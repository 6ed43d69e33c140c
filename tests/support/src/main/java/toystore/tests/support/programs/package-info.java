/** Runs other programs and JVMs for a test. */
@NullMarked
package toystore.tests.support.programs;

import org.jspecify.annotations.NullMarked;
