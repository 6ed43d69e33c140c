package toystore.settings;

import static toystore.settings.ConfigException.require;

/**
 * The settings in the section {@code batch}: how many requests a node combines into one call to
 * another node and into one Raft log entry.
 */
public record BatchSettings(int maxSize, int maxQueued) {
  /**
   * The largest allowed value of {@code maxSize}, the number of requests in one batch. A batch must
   * fit into one message between nodes. A message has room for 2,000 requests even if each request
   * has the maximum length of 300 bytes.
   */
  private static final int LARGEST_SIZE = 2_000;

  public BatchSettings {
    require(maxSize > 0, "batch.max-size must be at least 1");
    require(maxSize <= LARGEST_SIZE, "batch.max-size must be at most " + LARGEST_SIZE);
    require(maxQueued >= maxSize, "batch.max-queued must be at least batch.max-size");
  }
}
