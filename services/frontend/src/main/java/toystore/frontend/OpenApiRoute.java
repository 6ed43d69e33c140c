package toystore.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.ListField;
import toystore.protocol.codec.Json;

/**
 * Sends the description of the public API (OpenAPI 3.1), in YAML or in JSON. The first request
 * reads the file, so a front end whose description nobody reads does not pay for it.
 */
final class OpenApiRoute implements Handler {
  private static final Header YAML =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/yaml");
  private static final Header BY_ACCEPT = HeaderValues.createCached(HeaderNames.VARY, "Accept");

  private record Document(byte[] yaml, byte[] json) {}

  private @Nullable Document document;

  private synchronized Document document() throws IOException {
    Document known = document;
    if (known == null) {
      try (InputStream in = OpenApiRoute.class.getResourceAsStream("openapi.yaml")) {
        byte[] yaml = Objects.requireNonNull(in, "openapi.yaml is in the jar").readAllBytes();
        Object content = new Yaml().load(new String(yaml, UTF_8));
        known = new Document(yaml, Json.toJson(content));
      }
      document = known;
    }
    return known;
  }

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws IOException {
    boolean json = ListField.names(request.headers(), HeaderNames.ACCEPT, "application/json");
    byte[] body = json ? document().json() : document().yaml();
    response.header(BY_ACCEPT).header(HeaderNames.ETAG, ContentTag.of(body));
    ApiResponses.send(request, response, 200, json ? HeaderValues.CONTENT_TYPE_JSON : YAML, body);
  }
}
