package toystore.tests.support.polling;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Replaces {@code @Test} on a timing-sensitive test that can fail just because the machine has
 * paused the test's processes. An example is a test that checks that a Raft group keeps its leader.
 *
 * <p>If the test fails, and this JVM was paused during the test, the test runs once more and only
 * the second result is used. Use this annotation only on tests whose purpose is to check the
 * store's real timeouts.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(PauseRepetition.class)
public @interface RepeatedAfterPause {}
