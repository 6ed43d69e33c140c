package toystore.runtime.call;

/**
 * Starts the threads for which a call waits. In a rush on a busy machine, a virtual thread waits
 * many seconds for its turn. Duties such as a lease therefore run on platform threads, and so must
 * whatever they wait for.
 */
final class CallThreads {
  private CallThreads() {}

  /** Takes a virtual thread if none of the platform is wanted, or if the system refuses one. */
  static void start(String name, boolean platform, Runnable task) {
    if (platform) {
      try {
        Thread.ofPlatform().daemon().name(name).start(task);
        return;
      } catch (OutOfMemoryError _) {
        // A slow call is better than the end of the calling thread.
      }
    }
    Thread.ofVirtual().name(name).start(task);
  }

  static boolean callerIsPlatform() {
    return !Thread.currentThread().isVirtual();
  }
}
