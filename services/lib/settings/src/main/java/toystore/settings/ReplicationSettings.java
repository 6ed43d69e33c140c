package toystore.settings;

/** The setting in the section {@code replication}: the engine of the replicated logs. */
public record ReplicationSettings(Engine engine) {
  /** An implementation of the replicated log. */
  public enum Engine {
    /** The Raft implementation of this project. */
    BUILTIN,
    /** Apache Ratis. */
    RATIS
  }
}
