package toystore.settings;

import java.util.List;

/** The content of {@code toystore.yaml}, with one record component for each top-level YAML key. */
record SettingsFile(
    String cluster,
    int portBase,
    List<Topology.Node> nodes,
    int frontends,
    String currency,
    String zone,
    SecuritySettings security,
    HttpSettings http,
    BatchSettings batch,
    CacheSettings cache,
    CatalogSettings catalog,
    StorageSettings storage,
    ReplicationSettings replication,
    RaftSettings raft,
    LogFileSettings logs,
    TracingSettings tracing,
    JvmSettings jvm) {
  StoreConfig config(List<String> warnings, NodeChanges changes) {
    Topology topology =
        new Topology(
            portBase, Topology.complete(nodes, catalog.replicas(), frontends, changes), changes);
    return new StoreConfig(
        cluster,
        topology,
        frontends,
        currency,
        zone,
        security,
        http,
        batch,
        cache,
        catalog,
        storage,
        replication,
        raft,
        logs,
        tracing,
        jvm,
        warnings);
  }
}
