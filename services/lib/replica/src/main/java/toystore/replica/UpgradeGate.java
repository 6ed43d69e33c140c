package toystore.replica;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import toystore.client.Deadline;
import toystore.node.access.Access;
import toystore.node.http.ApiResponses;
import toystore.node.http.NodeRoutes;
import toystore.protocol.api.ApiException;
import toystore.protocol.checkout.CheckoutPaths;
import toystore.protocol.codec.Json;
import toystore.protocol.message.FeatureLevel;

/** Holds requests back until the store has what they need, such as a {@link FeatureLevel}. */
public final class UpgradeGate {
  /** A store that has just started begins its journal within this time. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Only the first requests wait. Later ones learn the reason at once. */
  private final AtomicReference<Deadline> waitUntil = new AtomicReference<>();

  /** Lets a replica tell the order leader which feature level it knows. */
  public static NodeRoutes tellLevel(NodeRoutes routes) {

    return routes.get(
        Access.NODE,
        CheckoutPaths.KNOWN,
        (request, response) -> ApiResponses.sendJson(request, response, FeatureLevel.NEWEST));
  }

  /** The feature level that a replica knows, from the body of its answer. */
  public static int toldLevel(byte[] body) throws IOException {

    return Json.tree(body).asInt();
  }

  /**
   * Returns once the store is upgraded.
   *
   * @throws ApiException with the obstacle as its message if the store is not upgraded in time
   */
  public void await(BooleanSupplier upgraded, Supplier<String> obstacle)
      throws InterruptedException {
    if (!opens(upgraded)) {
      throw new ApiException(CheckoutPaths.NOT_UPGRADED, obstacle.get());
    }
  }

  /** Whether the store is upgraded in time. */
  public boolean opens(BooleanSupplier upgraded) throws InterruptedException {
    waitUntil.compareAndSet(null, Deadline.in(PATIENCE));
    Deadline deadline = requireNonNull(waitUntil.get());
    while (!upgraded.getAsBoolean()) {
      if (deadline.passed()) {
        return false;
      }
      deadline.pause(Duration.ofMillis(20));
    }
    return true;
  }
}
