/** The settings of all benchmarks. */
@NullMarked
package toystore.tests.system.benchmarks;

import org.jspecify.annotations.NullMarked;
