package toystore.tests.support.simulation;

import java.lang.reflect.Constructor;
import java.util.concurrent.Executor;

/** Creates virtual threads that run on a given executor instead of the executor of the JDK. */
final class VirtualThreads {
  private static final Constructor<?> BUILDER = findConstructor();

  private VirtualThreads() {}

  private static Constructor<?> findConstructor() {
    try {
      Constructor<?> found =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      found.setAccessible(true);
      return found;
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IllegalStateException(
          "start the JVM with --add-opens java.base/java.lang=ALL-UNNAMED", e);
    }
  }

  static Thread.Builder builder(Executor scheduler) {
    try {
      return (Thread.Builder) BUILDER.newInstance(scheduler);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
