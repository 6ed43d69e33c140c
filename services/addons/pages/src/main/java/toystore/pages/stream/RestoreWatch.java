package toystore.pages.stream;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import toystore.protocol.api.Restore;

/**
 * Ends the order streams that were opened before a restore, so that their clients reconnect and
 * learn of the restore. A restore does not always end these streams by itself, because a front end
 * on a separate host can keep running during the restore.
 */
final class RestoreWatch implements AutoCloseable {
  private final StreamSources sources;
  private final Map<OpenStream, List<Restore>> streams = new ConcurrentHashMap<>();
  private final Poller poller;

  RestoreWatch(StreamSources sources, Duration interval) {
    this.sources = sources;
    this.poller = new Poller("restores", interval, () -> !streams.isEmpty(), this::poll);
  }

  /**
   * Reads and returns the store's restores. Also ends each stream that was opened before one of
   * these restores.
   */
  List<Restore> read() throws Exception {
    List<Restore> restores = sources.restores();
    streams.forEach((stream, told) -> {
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

  /**
   * Starts watching a stream.
   *
   * @param told the restores that had happened when the stream was opened
   */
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
