/**
 * Support for tests that wait: the default timeout for polling, blocking calls in the background,
 * and a second run for a test that failed after its JVM was paused.
 */
@NullMarked
package toystore.tests.support.polling;

import org.jspecify.annotations.NullMarked;
