package toystore.frontend.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiPaths;
import toystore.internal.id.OrderProof;
import toystore.node.http.RequestParameters;

/**
 * Reads the header {@code Order-Proof}. After a restore, the order number in a request's path can
 * belong to a different order. The proof identifies the order that the client means.
 */
public final class ProofHeader {
  public static final HeaderName NAME = HeaderNames.create(ApiPaths.ORDER_PROOF);

  private ProofHeader() {}

  /** Returns the proof for the order in the request's path, or null if the request has no proof. */
  public static @Nullable OrderProof of(ServerRequest request) {
    List<String> given = request.headers().all(NAME, List::of);
    return given.isEmpty()
        ? null
        : OrderProof.parse(RequestParameters.orderNumber(request), String.join(",", given));
  }
}
