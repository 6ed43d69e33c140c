package toystore.frontend.token;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.node.access.Access;
import toystore.node.access.IdentifiedClient;
import toystore.node.http.ApiResponses;
import toystore.node.http.RequestParameters;
import toystore.protocol.api.Added;
import toystore.runtime.authority.TokenRole;
import toystore.settings.SecuritySettings;

/**
 * Returns the name and role of the calling client, so that a web page can offer only the actions
 * that the client is allowed to perform.
 */
public record AccessRoute(SecuritySettings settings) implements Handler {
  private record Answer(@Added @Nullable String name, String role) {}

  @Override
  public void handle(ServerRequest request, ServerResponse response) {
    RequestParameters.allowOnly(request);
    IdentifiedClient client = IdentifiedClient.current();
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendData(
        request, response, new Answer(client == null ? null : client.name(), role(client).word()));
  }

  /**
   * Returns whether the client of the current request belongs to the seller's staff, which means
   * that its role is {@code SELL} or {@code OPERATE}.
   */
  public boolean maySell() {
    return Set.of(TokenRole.SELL, TokenRole.OPERATE).contains(role(IdentifiedClient.current()));
  }

  private TokenRole role(@Nullable IdentifiedClient client) {
    Set<Access> access = client == null ? Set.of() : client.access();
    if (!settings.encrypted() || access.contains(Access.OPERATE)) {
      return TokenRole.OPERATE;
    }
    if (access.contains(Access.SELL)) {
      return TokenRole.SELL;
    }
    if (access.contains(Access.ADMIT)) {
      return TokenRole.DOOR;
    }
    return access.contains(Access.BUY) || settings.anonymous() == SecuritySettings.Anonymous.BUY
        ? TokenRole.BUY
        : TokenRole.READ;
  }
}
