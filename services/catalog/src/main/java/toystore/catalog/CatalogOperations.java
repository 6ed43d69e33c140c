package toystore.catalog;

import io.micrometer.core.instrument.MeterRegistry;
import toystore.catalog.state.CatalogState;
import toystore.node.cache.ChangePublisher;

/** The components that decide which commands a leading catalog proposes to its Raft log. */
record CatalogOperations(
    CatalogProposer proposer,
    CatalogCommits commits,
    JournalMoveApplier journal,
    HoldService holds,
    PoolChangeReader pools,
    DefaultRefills defaultRefills,
    Restocker restocker,
    ProductEditor editor) {

  static CatalogOperations assemble(
      CatalogState state,
      CatalogProposer proposer,
      CatalogOpening opening,
      ChangePublisher publisher,
      AccountedOrders accounted,
      SaleClock clock,
      MeterRegistry metrics) {
    var commits = new CatalogCommits(state, proposer, opening, publisher);
    var journal = new JournalMoveApplier(state, proposer, commits, accounted, clock);
    var holds = new HoldService(state, proposer, commits, journal, accounted, metrics);
    var refills = new DefaultRefills(state, proposer, opening, commits);
    return new CatalogOperations(
        proposer,
        commits,
        journal,
        holds,
        new PoolChangeReader(state, proposer, opening, commits, holds, accounted, clock),
        refills,
        new Restocker(state, proposer, commits, journal, refills),
        new ProductEditor(state, proposer, commits, journal, refills, accounted, clock));
  }
}
