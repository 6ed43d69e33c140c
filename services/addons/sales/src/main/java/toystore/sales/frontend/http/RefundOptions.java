package toystore.sales.frontend.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.Map;
import toystore.frontend.leader.OrderReader;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.ApiException;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.codec.Json;
import toystore.settings.OfficeSettings;

/** Whether the store may do what a shop from before amounts would pay wrongly. */
public record RefundOptions(OrderReader replicas, OfficeSettings office) implements Handler {

  public boolean allowAmounts() throws Exception {
    JsonNode found = Json.tree(replicas.read(ApiPaths.REFUND_OPTIONS));
    return office.amounts() || found.at("/data/amounts").asBoolean();
  }

  /** Refuses a request, such as "an exchange", unless amounts are allowed. */
  public void requireAmounts(String what) throws Exception {
    if (!office.amounts() && !allowAmounts()) {
      throw ApiException.badRequest(
          what
              + " needs the setting office.amounts, because this store was upgraded, and an older shop would pay the whole price back; set it once your shop obeys amount and pay_back");
    }
  }

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws Exception {
    RequestParameters.allowOnly(request);
    boolean allowed = allowAmounts();
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendData(request, response, Map.of("amounts", allowed));
  }
}
