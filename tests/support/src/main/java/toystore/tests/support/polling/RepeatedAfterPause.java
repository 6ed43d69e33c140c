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
 * Replaces {@code @Test} for a test of what happens while no process pauses, for example that a
 * group elects no other leader. If this JVM stood still and the test then fails, it runs once more,
 * and that result counts. Use this only if the real timeouts are the subject of the test.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(PauseRepetition.class)
public @interface RepeatedAfterPause {}
