package toystore.settings;

/**
 * The setting in the section {@code replication}: which implementation of Raft the replicas use.
 */
public record ReplicationSettings(Engine engine) {
  /** An implementation of Raft. */
  public enum Engine {
    /** The Raft implementation of this project. */
    BUILTIN,
    /** Apache Ratis. */
    RATIS
  }
}
