package toystore.tests.support.simulation;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.Set;

/**
 * Lists the JDK classes and methods that {@link SimulationLoader} replaces, allows unchanged, or
 * forbids in the classes that it loads for a simulation.
 */
final class Replacements {
  static final ClassDesc THREAD_BUILDER = ClassDesc.of(SimulatedThreadBuilder.class.getName());

  /** Maps the name of a JDK class to the simulated subclass that is instantiated instead of it. */
  private static final Map<String, Class<?>> CREATED =
      Map.of(
          "java.net.Socket", SimulatedSocket.class,
          "java.net.ServerSocket", SimulatedServerSocket.class,
          "java.util.concurrent.ThreadPoolExecutor", SimulatedExecutor.class,
          "java.util.concurrent.LinkedBlockingQueue", SimulatedQueue.class);

  /**
   * The JDK methods that {@link SimulatedJdk} replaces. A suffix such as {@code /2} selects only
   * the overloads with that number of parameters.
   */
  private static final Set<String> CALLS =
      Set.of(
          "java.lang.System.nanoTime",
          "java.lang.System.getLogger",
          "java.lang.Thread.ofPlatform",
          "java.lang.Thread.ofVirtual",
          "java.lang.Thread.sleep",
          "java.util.concurrent.locks.LockSupport.parkNanos",
          "java.util.concurrent.locks.ReentrantLock.lock",
          "java.util.concurrent.locks.ReentrantLock.tryLock/2",
          "java.util.concurrent.locks.Condition.awaitNanos",
          "java.util.concurrent.CountDownLatch.await/2",
          "java.util.concurrent.CompletableFuture.get/2",
          "java.util.concurrent.CompletableFuture.orTimeout",
          "java.util.concurrent.ThreadLocalRandom.nextInt/1",
          "java.util.concurrent.ThreadLocalRandom.nextLong",
          "java.util.UUID.randomUUID",
          "java.time.LocalDateTime.now",
          "java.nio.channels.AsynchronousFileChannel.force");

  /**
   * JDK classes of which simulated code may use only some methods. The values are the methods that
   * may be called unchanged. Every other method of these classes is forbidden, unless {@link
   * #CALLS} replaces it.
   */
  private static final Map<String, Set<String>> UNCHANGED =
      Map.of(
          "java.lang.Thread",
          Set.of(
              "currentThread",
              "interrupt",
              "interrupted",
              "isInterrupted",
              "setDaemon",
              "start",
              "equals"),
          "java.util.concurrent.locks.LockSupport",
          Set.of("park", "unpark"),
          "java.util.concurrent.ThreadLocalRandom",
          Set.of("current"));

  /**
   * The JDK methods that no simulated class may call. The simulation has no replacement for them,
   * and cannot control their results or their timing.
   */
  private static final Set<String> REFUSED =
      Set.of(
          "java.lang.System.currentTimeMillis",
          "java.lang.System.identityHashCode",
          "java.lang.Math.random",
          "java.lang.Object.wait",
          "java.time.Instant.now",
          "java.time.Clock.systemUTC",
          "java.util.concurrent.CompletableFuture.runAsync",
          "java.util.concurrent.CompletableFuture.supplyAsync",
          "java.util.concurrent.CompletableFuture.thenRunAsync",
          "java.util.concurrent.CompletableFuture.delayedExecutor",
          "java.util.concurrent.CompletableFuture.completeOnTimeout",
          "java.util.concurrent.Executors.newFixedThreadPool",
          "java.util.concurrent.Executors.newSingleThreadExecutor",
          "java.util.concurrent.Executors.newVirtualThreadPerTaskExecutor",
          "java.util.concurrent.ForkJoinPool.commonPool",
          "java.util.concurrent.locks.Condition.await/2");

  private Replacements() {}

  /**
   * Throws an exception if a constructor call creates a {@code Thread}, or a {@code Random} without
   * a seed. The simulation could not control these objects.
   */
  static void requireAllowedToCreate(ClassDesc owner, MethodTypeDesc type) {
    boolean unseeded = name(owner).equals("java.util.Random") && type.parameterCount() == 0;
    if (unseeded || name(owner).equals("java.lang.Thread")) {
      throw new UnsupportedOperationException("a simulated class creates a " + name(owner));
    }
  }

  /**
   * Returns the fully qualified name of a class, with {@code $} before the name of a nested class.
   */
  static String name(ClassDesc type) {
    String descriptor = type.descriptorString();
    return type.isClassOrInterface()
        ? descriptor.substring(1, descriptor.length() - 1).replace('/', '.')
        : descriptor;
  }

  static ClassDesc ofCreated(ClassDesc type) {
    Class<?> replacement = CREATED.get(name(type));
    return replacement == null ? type : ClassDesc.of(replacement.getName());
  }

  /**
   * Returns whether this is a class of {@code java.util.concurrent} other than a lock, such as an
   * atomic variable or a concurrent map. Threads share such objects without locking them.
   */
  static boolean isConcurrent(ClassDesc type) {
    String name = name(type);
    return name.startsWith("java.util.concurrent.") && !name.contains(".locks.");
  }

  static boolean isThreadBuilder(ClassDesc type) {
    return name(type).startsWith("java.lang.Thread$Builder");
  }

  static MethodTypeDesc withThreadBuilder(MethodTypeDesc type) {
    return isThreadBuilder(type.returnType()) ? type.changeReturnType(THREAD_BUILDER) : type;
  }

  /**
   * Returns whether {@link SimulatedJdk} replaces a method.
   *
   * @throws UnsupportedOperationException if simulated classes must not call this method
   */
  static boolean isReplaced(ClassDesc owner, String method, MethodTypeDesc type) {
    String name = name(owner) + "." + method;
    String withCount = name + "/" + type.parameterCount();
    if (CALLS.contains(name) || CALLS.contains(withCount)) {
      return true;
    }
    Set<String> unchanged = UNCHANGED.get(name(owner));
    if (REFUSED.contains(name)
        || REFUSED.contains(withCount)
        || (unchanged != null && !unchanged.contains(method))) {
      throw new UnsupportedOperationException("a simulated class calls " + name);
    }
    return false;
  }
}
