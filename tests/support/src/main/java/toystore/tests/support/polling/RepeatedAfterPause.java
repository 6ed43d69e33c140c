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
 * Replaces {@code @Test} on a test that is valid only if no process is paused, for example a test
 * that a group keeps its leader. If the test fails after this JVM was paused, the test runs once
 * more, and only the second result is used. Use this annotation only if the real timeouts are the
 * subject of the test.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(PauseRepetition.class)
public @interface RepeatedAfterPause {}
