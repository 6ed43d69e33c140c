package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.id.OrderProof;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.checkout.CheckoutRequest;
import toystore.internal.stored.journal.WentBack;
import toystore.order.journal.JournalBook;
import toystore.order.log.InstantLog;
import toystore.order.log.OrderLogCommand;
import toystore.protocol.api.Basket;
import toystore.protocol.api.Checkout;
import toystore.protocol.api.Restore;
import toystore.sales.order.checkout.CheckoutFeature;
import toystore.sales.order.payment.ProofCheck;

/** A store whose backups have proved that it was rolled back. Ann has order 0, and Bob waits. */
class GoneBackTest {
  private static final CheckoutAnswer STOPPED = new CheckoutAnswer.Failed(WentBack.REFUSAL);
  private static final List<Basket.Line> ONE = List.of(new Basket.Line("Adult", 1));

  private final PlayedCatalog catalog = new PlayedCatalog();
  @AutoClose private final InstantLog log;
  private final PlayedLeader leader;
  private final CheckoutRequest ann = create("ann", true, false);
  private final UUID reserved;
  private final UUID bob;
  private final WentBack.Report stop;

  GoneBackTest(@TempDir Path directory) throws Exception {
    log = new InstantLog(directory);
    leader = new PlayedLeader(log, catalog);
    catalog.hall.onHand = 2;
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.SAFE_DEFAULTS));
    leader.settle();
    done(ann);
    reserved = done(create("cy", false, false)).checkout().id();
    bob = done(create("bob", false, true)).checkout().id();
    stop = new WentBack.Report(journal().rollbackState().history(), new WentBack(0, false));
  }

  private static CheckoutRequest create(String customer, boolean confirm, boolean waits) {
    return new CheckoutRequest.Create(
        Uuids.fresh(), ONE, customer, null, 600, null, confirm, waits, null);
  }

  private static CheckoutRequest.Cancel cancel(long order) {
    return new CheckoutRequest.Cancel(Uuids.fresh(), order, 1, true, null, null, null, null);
  }

  private JournalBook journal() {
    return log.state().journal();
  }

  private CheckoutAnswer decide(CheckoutRequest request) throws Exception {
    CheckoutAnswer answer = leader.decide(request).getFirst();
    leader.settle();
    return answer;
  }

  private CheckoutAnswer.Done done(CheckoutRequest request) throws Exception {
    return (CheckoutAnswer.Done) decide(request);
  }

  private Checkout.State stateOfBob() {
    return requireNonNull(log.state().feature(CheckoutFeature.class).book().checkout(bob)).state();
  }

  private void accept(long firstOrder) throws Exception {
    log.proposer().noteLoss(new WentBack.Report("", new WentBack(firstOrder, true)));
  }

  @Test
  @DisplayName("Nothing takes units, places an order or refunds one until the loss is accepted")
  void takesNoUnits() throws Exception {
    log.proposer().noteLoss(stop);

    for (CheckoutRequest request :
        List.of(
            create("di", true, false),
            create("di", false, true),
            new CheckoutRequest.Purchase(Uuids.fresh(), ONE.getFirst(), "di", null),
            new CheckoutRequest.Confirm(reserved, false),
            cancel(0),
            new CheckoutRequest.Exchange(
                Uuids.fresh(), 0, List.of(1), ONE, null, null, true, null, null))) {
      assertThat(decide(request)).as("%s", request).isEqualTo(STOPPED);
    }
    assertThat(done(ann).replayed()).isTrue();
    assertThat(stateOfBob()).isEqualTo(Checkout.State.WAITING);

    accept(Long.MAX_VALUE);
    done(new CheckoutRequest.Confirm(reserved, false));
    assertThat(decide(cancel(0))).isInstanceOf(CheckoutAnswer.Refunded.class);
    assertThat(stateOfBob()).isEqualTo(Checkout.State.RESERVED);
  }

  @Test
  @DisplayName("A refund from before the stop can be repeated during it")
  void repeatsRefund() throws Exception {
    CheckoutRequest.Cancel made = cancel(0);
    var _ = decide(made);
    log.proposer().noteLoss(stop);

    assertThat(decide(made)).isInstanceOf(CheckoutAnswer.Refunded.class);
  }

  @Test
  @DisplayName("Each loss that is accepted at level 8 counts as a restore, from its first order on")
  void listsAcceptedLosses() throws Exception {
    accept(1);
    log.commit(new OrderLogCommand.RaiseLevel(1, 1, FeatureLevel.SAFE_RESCUES));
    assertThat(journal().restores()).as("a loss that was settled by hand").isEmpty();

    log.proposer()
        .noteLoss(new WentBack.Report(journal().rollbackState().history(), new WentBack(0, false)));
    assertThat(journal().restores()).isEmpty();
    // A host without the backups knows no order number.
    accept(Long.MAX_VALUE);
    long acceptedMs = requireNonNull(journal().last()).stamp().wallMs();
    assertThat(journal().restores()).containsExactly(new Restore(0, acceptedMs));

    accept(1);
    assertThat(journal().restores()).map(Restore::firstOrder).containsExactly(0L, 1L);
  }

  @Test
  @DisplayName("A stop reaches each replica and outlasts a restart, and a restore ends it")
  void isStored(@TempDir Path other) throws Exception {
    log.proposer().noteLoss(stop);
    try (InstantLog follower = new InstantLog(other)) {
      follower.catchUp(log, 100, Integer.MAX_VALUE);
      assertThat(follower.state().journal().stopsSales()).isTrue();
    }
    log.restart();
    assertThat(journal().stopsSales()).isTrue();

    log.state().markRestored(log.state().applied());
    assertThat(journal().stopsSales()).isFalse();
  }

  @Test
  @DisplayName("A comparison that began before the acceptance does not stop the store again")
  void lateStop() throws Exception {
    accept(0);
    log.proposer().noteLoss(stop);

    assertThat(journal().stopsSales()).isFalse();
  }

  private ProofCheck proofCheck() {
    return new ProofCheck(log.state().lookup(), journal(), log.proposer(), Duration.ofMinutes(1));
  }

  /** The status with which the check refuses each request, or 200. */
  private List<Integer> check(List<OrderProof> proofs, CheckoutRequest.Cancel... requests)
      throws Exception {
    return proofCheck()
        .decide(
            List.of(requests),
            proofs,
            cancel -> new ProofCheck.Write(cancel.order(), cancel.keyId()),
            ApiProblem::code,
            open -> Collections.nCopies(open.size(), 200));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("From the first number that is given again, a new write and the codes need a proof")
  void needsProofs(boolean restored) throws Exception {
    if (restored) {
      log.state().markRestored(log.state().applied());
    } else {
      accept(1);
    }
    assertThat(check(List.of(), cancel(1))).containsExactly(404);
    catalog.hall.onHand += 2;
    leader.settle();
    done(create("di", true, false));
    CheckoutRequest.Cancel stored = cancel(1);
    var _ = decide(stored);
    var proof =
        List.of(new OrderProof(1, requireNonNull(log.state().lookup().byNumber(1)).proof()));

    assertThat(check(List.of(), cancel(0), cancel(1), stored)).containsExactly(200, 428, 200);
    assertThat(check(proof, cancel(1))).containsExactly(200);
    assertThatExceptionOfType(ApiException.class)
        .as("one proof for two writes")
        .isThrownBy(() -> check(proof, cancel(1), cancel(1)))
        .returns(409, ApiException::status);

    String own = proof.getFirst().text();
    assertThat(proofCheck().showsCodes(0, null)).isTrue();
    assertThat(proofCheck().showsCodes(1, null)).isFalse();
    assertThat(proofCheck().showsCodes(1, own)).isTrue();
    for (long other : List.of(0L, 2L)) {
      assertThatExceptionOfType(ApiException.class)
          .isThrownBy(() -> proofCheck().showsCodes(other, own))
          .returns(409, ApiException::status);
    }
  }
}
