/**
 * The tests of the promises of {@code db/log}. Each engine of the replicated log extends the
 * classes whose names end in {@code Suite}, and so runs the same tests.
 */
@NullMarked
package toystore.tests.support.conformance;

import org.jspecify.annotations.NullMarked;
