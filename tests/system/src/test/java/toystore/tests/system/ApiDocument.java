package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import toystore.internal.codec.Json;
import toystore.tests.support.http.EventReader;

/**
 * The description of the API that a running front end sends, and a check of responses against it.
 */
public final class ApiDocument {
  /** The headers that a response can always have, in lower case. */
  private static final Set<String> GENERAL_HEADERS =
      Set.of("connection", "content-length", "content-type", "date", "transfer-encoding");

  /**
   * A method and a path of the document.
   *
   * @param method the method in upper case
   */
  public record Operation(String method, String path) {
    @Override
    public String toString() {
      return method + " " + path;
    }
  }

  private final SchemaRegistry schemas =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
  private final JsonNode document;

  private ApiDocument(JsonNode document) {
    this.document = document;
  }

  public static ApiDocument read(TestStore store) {
    TestStore.Answer answer =
        store.send(
            HttpRequest.newBuilder(URI.create(store.frontEnd() + "/openapi"))
                .header("Accept", "application/json"));
    JsonNode document = answer.json();
    tighten(document);
    return new ApiDocument(document);
  }

  /**
   * Clients must ignore fields that they do not know, so the schemas allow further fields. A
   * response of this version must not have any, and its money has only whole cents.
   */
  private static void tighten(JsonNode node) {
    if (node instanceof ObjectNode schema
        && schema.path("type").asString("").equals("object")
        && schema.has("properties")) {
      schema.put("additionalProperties", false);
    }
    if (node instanceof ObjectNode money && money.has("x-money")) {
      money.put("multipleOf", new BigDecimal("0.01"));
    }
    node.forEach(ApiDocument::tighten);
  }

  public List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    document
        .get("paths")
        .properties()
        .forEach(path ->
            path.getValue()
                .propertyNames()
                .iterator()
                .forEachRemaining(method -> {
                  if (Set.of("get", "post").contains(method)) {
                    operations.add(
                        new Operation(method.equals("get") ? "GET" : "POST", path.getKey()));
                  }
                }));
    return operations;
  }

  /** The documented statuses of an operation, and {@code default}. */
  public Set<String> statuses(Operation operation) {
    Set<String> statuses = new TreeSet<>();
    responses(operation).propertyNames().forEach(statuses::add);
    return statuses;
  }

  private JsonNode responses(Operation operation) {
    return described(operation).get("responses");
  }

  private JsonNode described(Operation operation) {
    return document
        .get("paths")
        .path(operation.path())
        .path(operation.method().equals("GET") ? "get" : "post");
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? document.at(node.get("$ref").asString().substring(1)) : node;
  }

  /** Fails if a response differs from the document: in its status, headers, type or body. */
  public void check(Operation operation, TestStore.Answer answer) {
    JsonNode responses = responses(operation);
    String status = Integer.toString(answer.status());
    JsonNode response = resolved(responses.get(responses.has(status) ? status : "default"));
    String what = operation + ": " + answer;

    JsonNode headers = response.path("headers");
    for (String name : answer.headers().keySet()) {
      if (!GENERAL_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
        assertThat(headers.propertyNames().iterator())
            .toIterable()
            .as("%s; documented headers", what)
            .anyMatch(name::equalsIgnoreCase);
      }
    }
    headers
        .properties()
        .forEach(header -> checkHeader(answer, header.getKey(), resolved(header.getValue()), what));

    if (!answer.body().isEmpty()) {
      String type = answer.header("Content-Type");
      JsonNode content = response.path("content").get(type);
      assertThat(content).as("%s; the type %s is documented", what, type).isNotNull();
      checkSchema(
          content.get("schema"),
          type.endsWith("json") ? answer.json() : StringNode.valueOf(answer.body()),
          what);
    }
  }

  /** Fails if the document does not describe an event of a stream. */
  public void checkEvent(EventReader.Event event) throws IOException {
    ObjectNode parsed = Json.mapper().createObjectNode();
    parsed.put("id", event.id()).put("event", event.name());
    parsed.set("data", Json.mapper().readTree(event.data()));
    checkSchema(document.at("/components/schemas/StreamEvent"), parsed, event.toString());
  }

  /** Fails if the document does not allow the body of a request. */
  public void checkRequest(Operation operation, String body) throws IOException {
    JsonNode described = described(operation).path("requestBody");
    if (body.isEmpty()) {
      assertThat(described.path("required").asBoolean()).as("%s needs a body", operation).isFalse();
    } else {
      checkSchema(
          described.at("/content/application~1json/schema"),
          Json.mapper().readTree(body),
          operation + " " + body);
    }
  }

  private void checkHeader(TestStore.Answer answer, String name, JsonNode header, String what) {
    String value = answer.header(name);
    if (value.isEmpty()) {
      assertThat(header.path("required").asBoolean()).as("%s; needs %s", what, name).isFalse();
    } else {
      boolean number = header.path("schema").path("type").asString("").equals("integer");
      checkSchema(
          header.get("schema"),
          number ? LongNode.valueOf(Long.parseLong(value)) : StringNode.valueOf(value),
          what + "; " + name);
    }
  }

  private void checkSchema(JsonNode schema, JsonNode value, String what) {
    // The references in the schema lead to the components of the document.
    ObjectNode root = (ObjectNode) schema.deepCopy();
    root.set("components", document.get("components"));
    assertThat(schemas.getSchema(root.toString()).validate(value.toString(), InputFormat.JSON))
        .as(what)
        .isEmpty();
  }
}
