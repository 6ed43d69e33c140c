package toystore.catalog;

import static java.util.Objects.requireNonNullElse;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.stream.Collectors;
import toystore.catalog.product.ProductRow;
import toystore.catalog.state.CatalogCommand;
import toystore.catalog.state.CatalogState;
import toystore.internal.http.ApiException;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.internal.stored.catalog.SetupRisks;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.stored.checkout.KeyIds;
import toystore.protocol.api.Refusal;
import toystore.replica.StartupWait;

/** Checks and commits the changes of products that people request. Thread-safe. */
final class ProductEditor {
  private static final System.Logger LOG = System.getLogger(ProductEditor.class.getName());

  /** If a request has more changes than this, the log message says only how many. */
  private static final int MAX_NAMED = 10;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalFollower journal;
  private final DefaultRefills defaultRefills;
  private final AccountedOrders accounted;
  private final SaleClock clock;
  private final AdditionChecks additions;
  private final StartupWait gate = new StartupWait();

  ProductEditor(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      JournalFollower journal,
      DefaultRefills defaultRefills,
      AccountedOrders accounted,
      SaleClock clock) {
    this.state = state;
    this.proposer = proposer;
    this.commits = commits;
    this.journal = journal;
    this.defaultRefills = defaultRefills;
    this.accounted = accounted;
    this.clock = clock;
    this.additions = new AdditionChecks(state.products());
  }

  /**
   * Changes products as a person has requested, and waits until the changes are published.
   *
   * @param identified whether the user is the name of a token or certificate
   * @throws ApiException if one of the changes is impossible; then nothing has changed
   */
  ProductChanges.Changed edit(ProductChanges request, boolean identified) throws Exception {
    boolean isSetup = request.changes().stream().anyMatch(this::isSetup);
    if (isSetup || !request.areBasic() || request.changes().stream().anyMatch(this::addsRetired)) {
      // A correction needs a stock that is right.
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
    }
    if (isSetup) {
      // An older replica would make a change that this one refuses.
      gate.await(this::judges, () -> "one runs an older version or does not answer");
    }
    // The log finds a repetition under the client's own id only once it follows the journal.
    boolean ownKey =
        identified && KeyIds.isShared(request.id()) && gate.opens(() -> state.followed() > 0);
    journal.publishMissed();
    Set<String> names =
        request.changes().stream().map(ProductChanges.Change::name).collect(Collectors.toSet());
    CatalogCommand.Result result = defaultRefills.duringEdit(() -> commit(request, ownKey, names));
    if (result.refusal() != null) {
      throw ApiException.refused(
          result.refusal(), result.reason() == null ? null : Refusal.of(result.reason()));
    }
    if (request.changes().size() > MAX_NAMED) {
      LOG.log(Level.INFO, "{0} changed {1} products", request.user(), names.size());
    } else {
      request
          .changes()
          .forEach(change ->
              LOG.log(Level.INFO, "{0}: {1} {2}", request.user(), change.action(), change.name()));
    }
    return new ProductChanges.Changed(result.edited());
  }

  private CatalogCommand.Result commit(ProductChanges request, boolean ownKey, Set<String> names)
      throws Exception {
    CatalogCommand.Edit edit =
        new CatalogCommand.Edit(
            proposer.timeMs(),
            request.id(),
            request.user(),
            request.changes(),
            ownKey,
            request.changes().stream().anyMatch(change -> change.terms() != null)
                ? clock.nowMs()
                : null,
            /* safeDefaults= */ true,
            request.mayOversell(),
            judges());
    return additions.before(edit.changes(), () -> commits.commit(edit, names));
  }

  private boolean judges() {
    return journal.level() >= FeatureLevel.SAFE_RESCUES;
  }

  /** Whether a change can bring one of the {@link SetupRisks}, or gets a default from the level. */
  private boolean isSetup(ProductChanges.Change change) {
    SetupChange setup = requireNonNullElse(change.terms(), SetupChange.NONE);
    ProductRow row = state.products().get(change.name());
    return change.action() == ProductChanges.Action.ADD_POOL
        || SetupField.givenIn(setup).keySet().stream().anyMatch(SetupField::isJudged)
        || Unlimited.is(change.quantity())
        || (row != null && row.shared() && (row.retired() || Unlimited.is(row.stocked())));
  }

  private boolean addsRetired(ProductChanges.Change change) {
    ProductRow row = state.products().get(change.name());
    return change.action().adds() && row != null && row.retired();
  }
}
