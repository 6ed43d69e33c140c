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

  /**
   * If a request has more changes than this, the message in the node's log file gives only the
   * number of changed products.
   */
  private static final int MAX_NAMED = 10;

  private final CatalogState state;
  private final CatalogProposer proposer;
  private final CatalogCommits commits;
  private final JournalMoveApplier journal;
  private final DefaultRefills defaultRefills;
  private final AccountedOrders accounted;
  private final SaleClock clock;
  private final AdditionChecks additions;
  private final StartupWait gate = new StartupWait();

  ProductEditor(
      CatalogState state,
      CatalogProposer proposer,
      CatalogCommits commits,
      JournalMoveApplier journal,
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
   * Changes products as a person has requested, and waits until readers see the changes.
   *
   * @param identified whether the request's user name is authenticated, because it comes from a
   *     token or a certificate
   * @throws ApiException if one of the changes is impossible; then nothing has changed
   */
  ProductChanges.Changed edit(ProductChanges request, boolean identified) throws Exception {
    boolean isSetup = request.changes().stream().anyMatch(this::isSetup);
    if (isSetup || !request.areBasic() || request.changes().stream().anyMatch(this::addsRetired)) {
      // These changes, such as a correction of the stock, depend on the current stock. So they wait
      // until the stock was compared with the order log.
      accounted.awaitCompared(CatalogProposer.TIMEOUT);
    }
    if (isSetup) {
      // The state machine checks a sale setup for risks, such as overselling. Wait until the
      // feature level shows that all replicas make this check. Otherwise a replica of an older
      // release would apply a change that the other replicas refuse.
      gate.await(this::checksSetupRisks, () -> "one runs an older version or does not answer");
    }
    // If ownKey is true, the request is recorded under an id that is derived from both the
    // idempotency key and the user's name, so that different users can use the same key. Replicas
    // of older releases do not support such ids. The first journal record proves that no such
    // replica is left, because a store writes journal records only after all replicas are upgraded.
    // So the state machine recognizes a retry by such an id only after it has applied that record,
    // and ownKey must stay false until then.
    boolean ownKey =
        identified
            && KeyIds.isShared(request.id())
            && gate.becomesReady(() -> state.followed() > 0);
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
            checksSetupRisks());
    return additions.checkAndCommit(edit.changes(), () -> commits.commit(edit, names));
  }

  private boolean checksSetupRisks() {
    return journal.level() >= FeatureLevel.SAFE_RESCUES;
  }

  /**
   * Returns whether a change must wait for the feature level {@code SAFE_RESCUES}. This is so if
   * the change could make a sale setup risky ({@link SetupRisks}), or if it depends on a default
   * that this level has introduced, such as the closing time of a new evening.
   */
  private boolean isSetup(ProductChanges.Change change) {
    SetupChange setup = requireNonNullElse(change.terms(), SetupChange.NONE);
    ProductRow row = state.products().get(change.name());
    return change.action() == ProductChanges.Action.ADD_POOL
        || SetupField.givenIn(setup).keySet().stream().anyMatch(SetupField::needsRiskCheck)
        || Unlimited.is(change.quantity())
        || (row != null && row.shared() && (row.retired() || Unlimited.is(row.stocked())));
  }

  private boolean addsRetired(ProductChanges.Change change) {
    ProductRow row = state.products().get(change.name());
    return change.action().adds() && row != null && row.retired();
  }
}
