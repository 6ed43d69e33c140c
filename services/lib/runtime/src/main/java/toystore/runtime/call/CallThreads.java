package toystore.runtime.call;

/**
 * Starts the background threads that work for a call to another node, for example by opening a
 * connection.
 *
 * <p>When many buyers arrive at once on a busy machine, a virtual thread can wait many seconds to
 * be scheduled. Time-critical tasks, such as the renewal of a lease, therefore run on platform
 * threads. Any background thread that such a task waits for must be a platform thread too.
 */
final class CallThreads {
  private CallThreads() {}

  /**
   * Runs the task on a new thread. Uses a virtual thread if {@code platform} is false, or if the
   * operating system refuses to create a platform thread.
   */
  static void start(String name, boolean platform, Runnable task) {
    if (platform) {
      try {
        Thread.ofPlatform().daemon().name(name).start(task);
        return;
      } catch (OutOfMemoryError _) {
        // The operating system has refused a new thread. Fall back to a virtual thread, even though
        // the call may then be slow. Rethrowing the error would end the calling thread.
      }
    }
    Thread.ofVirtual().name(name).start(task);
  }

  static boolean callerIsPlatform() {
    return !Thread.currentThread().isVirtual();
  }
}
