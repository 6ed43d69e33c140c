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
import toystore.frontend.http.PathPrefix;
import toystore.internal.codec.Json;
import toystore.node.http.ApiResponses;
import toystore.node.http.ContentTag;
import toystore.node.http.ListField;

/**
 * Serves the description of the public API (OpenAPI 3.1), in YAML or in JSON. The file is loaded on
 * the first request, so it costs no time or memory if nobody asks for it.
 */
final class OpenApiRoute implements Handler {
  private static final Header YAML =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "application/yaml");
  private static final Header BY_ACCEPT = HeaderValues.createCached(HeaderNames.VARY, "Accept");

  private record Document(String prefix, byte[] yaml, byte[] json) {}

  private @Nullable Document document;

  private synchronized Document document(String prefix) throws IOException {
    Document known = document;
    if (known == null || !known.prefix().equals(prefix)) {
      try (InputStream in = OpenApiRoute.class.getResourceAsStream("openapi.yaml")) {
        byte[] file = Objects.requireNonNull(in, "openapi.yaml is in the jar").readAllBytes();
        String yaml = new String(file, UTF_8);
        if (!prefix.isEmpty()) {
          yaml = yaml.replace("- url: /\n", "- url: " + prefix + "\n");
        }
        Object content = new Yaml().load(yaml);
        known = new Document(prefix, yaml.getBytes(UTF_8), Json.toJson(content));
      }
      document = known;
    }
    return known;
  }

  @Override
  public void handle(ServerRequest request, ServerResponse response) throws IOException {
    boolean json = ListField.lists(request.headers(), HeaderNames.ACCEPT, "application/json");
    Document found = document(PathPrefix.of(request));
    byte[] body = json ? found.json() : found.yaml();
    response.header(BY_ACCEPT).header(HeaderNames.ETAG, ContentTag.of(body));
    ApiResponses.send(request, response, 200, json ? HeaderValues.CONTENT_TYPE_JSON : YAML, body);
  }
}
