package toystore.tests.system.interleavings;

import toystore.db.raft.ApplierScenario;
import toystore.db.raft.RaftNodeScenario;
import toystore.db.raft.replication.ReplicationScenario;
import toystore.node.rpc.BatcherScenario;

/** The scenarios, each with its usual number of interleavings. */
enum Search {
  BATCHER(BatcherScenario.class, 1_000),
  APPLIER(ApplierScenario.class, 1_000),
  REPLICATION(ReplicationScenario.class, 1_000),
  RAFT_NODE(RaftNodeScenario.class, 100);

  final Class<? extends RaceScenario> scenario;
  final int interleavings;

  Search(Class<? extends RaceScenario> scenario, int interleavings) {
    this.scenario = scenario;
    this.interleavings = interleavings;
  }
}
