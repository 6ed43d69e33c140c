package toystore.frontend.stream;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import toystore.protocol.api.Restore;

/**
 * Ends the streams of orders that a restore has overtaken, so that their clients resume and learn
 * of it. A front end on a host of its own can outlive a restore.
 */
final class RestoreWatch implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final StreamSources sources;
  private final Map<OpenStream, List<Restore>> streams = new ConcurrentHashMap<>();
  private final Poller poller =
      new Poller("restores", INTERVAL, () -> !streams.isEmpty(), this::poll);

  RestoreWatch(StreamSources sources) {
    this.sources = sources;
  }

  /** Reads the restores, and ends the streams that began before the last one. */
  List<Restore> read() throws Exception {
    List<Restore> restores = sources.restores();
    streams.forEach(
        (stream, told) -> {
          if (!told.containsAll(restores)) {
            stream.queue().end(EventQueue.End.RESTORED);
          }
        });
    return restores;
  }

  private boolean poll() throws Exception {
    var _ = read();
    return false;
  }

  /** Watches a stream whose client knows these restores. */
  void add(OpenStream stream, List<Restore> told) {
    streams.put(stream, told);
    poller.wake();
  }

  void remove(OpenStream stream) {
    streams.remove(stream);
  }

  @Override
  public void close() {
    poller.close();
  }
}
