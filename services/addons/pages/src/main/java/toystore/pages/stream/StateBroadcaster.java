package toystore.pages.stream;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a changing state to any number of clients. A client first gets the complete state, and then
 * the changes. The complete state comes from a read that began after the client opened its stream,
 * so it is never older than a state that the client saw elsewhere before.
 */
final class StateBroadcaster implements AutoCloseable {
  private final EventMemory memory;
  private final StateSource source;
  private final Poller poller;

  /** Clients that have not received the complete state yet. */
  private final Set<EventQueue> joining = new HashSet<>();

  private final Set<EventQueue> following = new HashSet<>();

  /**
   * Creates an instance that does not poll yet.
   *
   * @param interval the time between two reads while there are clients
   * @param idleInterval the time between two reads while there are no clients, or null to read
   *     nothing during that time
   */
  StateBroadcaster(
      String name,
      Duration interval,
      @Nullable Supplier<Duration> idleInterval,
      EventMemory memory,
      StateSource source) {
    this.memory = memory;
    this.source = source;
    this.poller = new Poller(name, interval, idleInterval, this::isNeeded, this::poll);
  }

  /** Starts polling before the first client joins. This is useful only with an idle interval. */
  void start() {
    poller.start();
  }

  private synchronized boolean isNeeded() {
    return !joining.isEmpty() || !following.isEmpty();
  }

  void join(EventQueue queue) {
    synchronized (this) {
      joining.add(queue);
    }
    poller.wake();
  }

  synchronized void leave(EventQueue queue) {
    joining.remove(queue);
    following.remove(queue);
  }

  private boolean poll() throws Exception {
    List<EventQueue> joinedBefore;
    synchronized (this) {
      joinedBefore = new ArrayList<>(joining);
    }
    StateSource.Update update = source.read();
    synchronized (this) {
      byte[] encoded = following.isEmpty() ? new byte[0] : update.changes().get();
      if (encoded.length > 0) {
        EventMemory.Events changes = memory.events(encoded);
        following.forEach(queue -> queue.offer(changes));
      }
      // A client may have left in the meantime.
      joinedBefore.retainAll(joining);
      if (!joinedBefore.isEmpty()) {
        EventMemory.Events all = memory.events(update.all().get());
        joinedBefore.forEach(queue -> queue.offer(all));
        joinedBefore.forEach(joining::remove);
        following.addAll(joinedBefore);
      }
    }
    return false;
  }

  @Override
  public void close() {
    poller.close();
  }
}
