package toystore.lab.recorded;

import static toystore.lab.recorded.CaseFailedException.expect;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import toystore.internal.call.CatalogCalls;
import toystore.internal.http.ApiPaths;
import toystore.internal.id.Uuids;
import toystore.internal.stored.catalog.Hold;

/**
 * The {@link RecordedCase}s that test the catalog. They come from the reference system, an earlier
 * toy store whose answers this store must reproduce.
 *
 * <p>The original cases ask the catalog directly to sell units. In this store, the corresponding
 * request is a hold, which sets units aside, so these cases ask for a hold instead.
 */
final class CatalogCases {
  private static final String PART = "catalog";

  private CatalogCases() {}

  static List<RecordedCase> all() {
    return List.of(
        new RecordedCase(PART, "it returns a product on its own port", CatalogCases::product),
        new RecordedCase(
            PART, "a hold takes stock, and its release returns it", CatalogCases::holdAndRelease),
        new RecordedCase(
            PART, "a hold of an unknown product is refused", CatalogCases::holdOfUnknown));
  }

  private static void product(CaseClient store) throws IOException, InterruptedException {
    CaseClient.Answer answer = store.get(store.catalog(), ApiPaths.product("Python"));
    expect("the status", answer.status(), 200);
    expect("the name", answer.text("/data/name"), "Python");
  }

  private static void holdAndRelease(CaseClient store) throws IOException, InterruptedException {
    Hold hold = new Hold(Uuids.fresh(), "Giraffe", 5, UUID.randomUUID());
    long before = store.quantity("Giraffe");
    expect("the answer", answer(store, hold).getClass(), Hold.Granted.class);
    expect("the quantity after the hold", store.quantity("Giraffe"), before - 5);
    Hold.Report released = new Hold.Report(List.of(), List.of(hold.holdId()));
    expect("the answers to a release", send(store, List.of(), released).size(), 0);
    expect("the quantity after the release", store.quantity("Giraffe"), before);
  }

  private static void holdOfUnknown(CaseClient store) throws IOException, InterruptedException {
    Hold hold = new Hold(Uuids.fresh(), "Yo-yo", 1, UUID.randomUUID());
    expect("the answer", answer(store, hold).getClass(), Hold.NoSuchProduct.class);
  }

  private static Hold.Answer answer(CaseClient store, Hold hold)
      throws IOException, InterruptedException {
    return send(store, List.of(hold), Hold.Report.NONE).getFirst();
  }

  private static List<Hold.Answer> send(CaseClient store, List<Hold> holds, Hold.Report outcomes)
      throws IOException, InterruptedException {
    return store
        .call(store.catalog(), CatalogCalls.HOLDS.with(new Hold.Batch(holds, outcomes)))
        .answers();
  }
}
