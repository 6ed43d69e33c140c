package toystore.tests.system.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.tests.system.reference.MarkdownPage.code;
import static toystore.tests.system.reference.MarkdownPage.link;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Describes the routes and the types of an OpenAPI document. */
final class RoutesReference {
  private static final String BODY = "/content/application~1json/schema";

  private final JsonNode document;
  private final MarkdownPage page =
      new MarkdownPage("Routes", "openapi.yaml and route-examples.txt");

  private record Route(String name, JsonNode path, JsonNode operation) {}

  private RoutesReference(JsonNode document) {
    this.document = document;
  }

  /**
   * Returns the page.
   *
   * @param examples the commands that start a store, and then for each route a line such as "## GET
   *     /products" with the commands and the output of its example
   */
  static String of(JsonNode document, String examples) {
    return new RoutesReference(document).write(examples.split("(?m)^## ", -1));
  }

  private String write(String[] sections) {
    Map<String, String> examples = new LinkedHashMap<>();
    Stream.of(sections)
        .skip(1)
        .map(each -> each.split("\n", 2))
        .forEach(each -> examples.put(each[0], each[1]));
    List<Route> routes = new ArrayList<>();
    for (var path : document.get("paths").properties()) {
      for (var method : path.getValue().properties()) {
        if (method.getValue().has("responses")) {
          String name = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
          routes.add(new Route(name, path.getValue(), method.getValue()));
        }
      }
    }
    assertThat(examples.keySet())
        .as("the routes in route-examples.txt")
        .containsExactlyInAnyOrderElementsOf(routes.stream().map(Route::name).toList());

    page.add(
        "This page has every route with an example. [The API](./api.md) has the rules that connect them.");
    page.add(text(document.get("info")));
    page.table(
        List.of("route", "purpose"),
        routes.stream()
            .map(route ->
                List.of(
                    link(code(route.name()), route.name()),
                    route.operation().get("summary").asString()))
            .toList());
    page.add("The examples run one after the other, in a store that begins like this:");
    example(sections[0]);
    routes.forEach(route -> describe(route, examples.getOrDefault(route.name(), "")));
    page.add("## Common answers");
    for (var answer : document.at("/components/responses").properties()) {
      page.add("### Answer " + answer.getKey());
      page.add(text(answer.getValue()));
    }
    page.add("## Types");
    for (var schema : document.at("/components/schemas").properties()) {
      page.add("### " + schema.getKey());
      describe(schema.getValue());
    }
    return page.toString();
  }

  private void describe(Route route, String example) {
    JsonNode operation = route.operation();
    page.add("## " + route.name());
    page.add(operation.get("summary").asString() + " " + text(operation));
    example(example);
    page.table(
        List.of("parameter", "in", "type", "meaning"),
        Stream.of(route.path(), operation)
            .flatMap(each -> each.path("parameters").valueStream())
            .map(this::resolved)
            .map(each ->
                List.of(
                    code(each.get("name").asString()),
                    each.get("in").asString(),
                    type(each.get("schema"))
                        + (each.path("required").asBoolean() ? ", required" : ""),
                    text(each)))
            .toList());
    page.table(
        List.of("field of the request", "type", "meaning"),
        fields("", operation.at("/requestBody" + BODY)));
    JsonNode answer = resolved(operation.at("/responses/200")).at(BODY);
    page.table(List.of("field of the answer", "type", "meaning"), fields("", answer));
    page.table(
        List.of("status", "meaning"),
        operation
            .get("responses")
            .propertyStream()
            .filter(each -> !each.getKey().equals("default"))
            .map(each -> List.of(each.getKey(), meaning(each.getValue())))
            .toList());
  }

  private void describe(JsonNode schema) {
    page.add(text(schema));
    List<List<String>> fields = fields("", schema);
    if (!fields.isEmpty()) {
      page.add(schema.has("items") ? "Type: " + type(schema) + "." : "");
      page.table(List.of("field", "type", "meaning"), fields);
    } else if (schema.at("/oneOf/0").has("properties")) {
      schema.get("oneOf").forEach(this::describe);
    } else {
      page.add("Type: " + type(schema) + ".");
    }
  }

  /** Of an answer that several routes give, only the first sentence, with a link to the rest. */
  private String meaning(JsonNode answer) {
    if (!answer.has("$ref")) {
      return text(answer);
    }
    return link(text(resolved(answer)).split("(?<=\\.)\\s", 2)[0], "Answer " + nameOf(answer));
  }

  private static String nameOf(JsonNode reference) {
    return reference.get("$ref").asString().replaceFirst(".*/", "");
  }

  private void example(String commands) {
    page.add("```console\n" + commands.strip() + "\n```");
  }

  /** The fields of an object, each followed by those of an object without a name inside it. */
  private static List<List<String>> fields(String prefix, JsonNode schema) {
    if (schema.has("items")) {
      return fields(prefix.replaceFirst("\\.$", "[]."), schema.get("items"));
    }
    List<List<String>> rows = new ArrayList<>();
    List<String> required = schema.path("required").valueStream().map(JsonNode::asString).toList();
    for (var field : schema.path("properties").properties()) {
      String name = prefix + field.getKey();
      String optional = required.contains(field.getKey()) ? "" : ", optional";
      rows.add(List.of(code(name), type(field.getValue()) + optional, text(field.getValue())));
      rows.addAll(fields(name + ".", field.getValue()));
    }
    return rows;
  }

  private static String type(JsonNode schema) {
    String type;
    if (schema.has("$ref")) {
      type = link(nameOf(schema), nameOf(schema));
    } else if (schema.has("const")) {
      type = code(schema.get("const").asString());
    } else if (schema.has("enum")) {
      type = either(schema.get("enum").valueStream().map(value -> code(value.asString())));
    } else if (schema.has("items")) {
      type =
          "list of " + type(schema.get("items")) + range(schema, "minItems", "maxItems", " items");
    } else if (schema.has("type")) {
      JsonNode names = schema.get("type");
      type =
          (names.isArray() ? either(names.valueStream().map(JsonNode::asString)) : names.asString())
              + range(schema, "minimum", "maximum", "")
              + range(schema, "minLength", "maxLength", " characters");
    } else {
      type =
          either(
              schema
                  .path(schema.has("oneOf") ? "oneOf" : "anyOf")
                  .valueStream()
                  .map(RoutesReference::type));
    }
    return type
        + (schema.has("default") ? ", default " + code(schema.get("default").asString()) : "");
  }

  private static String either(Stream<String> types) {
    return types.collect(Collectors.joining(" or "));
  }

  private static String range(JsonNode schema, String lowest, String highest, String unit) {
    String from = schema.path(lowest).asString();
    String to = schema.path(highest).asString();
    if (to.isEmpty()) {
      return from.isEmpty() ? "" : " (at least " + from + unit + ")";
    }
    return " (" + (from.isEmpty() ? "at most " : from + " to ") + to + unit + ")";
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? document.at(node.get("$ref").asString().substring(1)) : node;
  }

  /** The description, with one line for each paragraph. */
  private static String text(JsonNode node) {
    return node.path("description").asString().strip().replaceAll("(?<!\n)\n(?![\n-])", " ");
  }
}
