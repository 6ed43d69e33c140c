package toystore.db.log.threads;

/**
 * Creates unstarted daemon threads. If the task of such a thread throws {@link
 * InterruptedException}, the thread ends without reporting an error.
 */
public final class Daemons {
  /** The work of a thread. */
  @FunctionalInterface
  public interface Task {
    void run() throws InterruptedException;
  }

  private Daemons() {}

  public static Thread platform(String name, Task task) {
    return Thread.ofPlatform().daemon().name(name).unstarted(() -> run(task));
  }

  public static Thread virtual(String name, Task task) {
    return Thread.ofVirtual().name(name).unstarted(() -> run(task));
  }

  private static void run(Task task) {
    try {
      task.run();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
