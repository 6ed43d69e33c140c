package toystore.tests.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;
import toystore.tests.system.SourceTree;

/** Keeps out of openapi.yaml what is valid, but makes generated clients fail. */
class OpenApiStyleTest {
  private final List<String> faults = new ArrayList<>();

  @Test
  @DisplayName("Generators can name, build and read each schema of a body")
  void schemasArePlain() throws IOException {
    Path file =
        SourceTree.HOME.resolve(
            "services/frontend/src/main/resources/toystore/frontend/openapi.yaml");
    visit("", new YAMLMapper().readTree(file.toFile()));

    assertThat(faults).isEmpty();
  }

  private void visit(String path, JsonNode node) {
    if (path.endsWith(" headers") || path.endsWith(" example")) {
      return;
    }
    String type = node.path("type").isObject() ? "" : node.path("type").toString();
    if (node.path("const").isString()) {
      faults.add(path + ": generators ignore const, so use a type and an enum of one value");
    }
    if (node.path("const").isBoolean() && node.has("type")) {
      faults.add(path + ": with a type, the Python client compares the constant with a text");
    }
    if (node.has("$ref") && path.matches(" components schemas \\w+")) {
      faults.add(path + ": the Java client lacks the class of a second name, so repeat the type");
    }
    if (node.has("anyOf") && !node.at("/anyOf/1/type").asString().equals("null")) {
      faults.add(path + ": anyOf makes a class of a number or a text, so use one range or pattern");
    }
    if (node.has("multipleOf")) {
      faults.add(
          path + ": clients check multipleOf with floats, and refuse exact sums; use x-money");
    }
    if (type.contains("integer")
        && !node.has("format")
        && !node.path("maximum").isInt()
        && !path.matches(".* (code|status)")) {
      faults.add(path + ": without the format int64, many languages get 32 bits");
    }
    boolean named =
        node.has("title") || path.matches(" components schemas \\w+|.* requestBody .* schema");
    if (type.contains("object") && node.has("properties") && !named) {
      faults.add(path + ": needs a title, which names its class");
    }
    if (node.isArray()) {
      node.forEach(item -> visit(path + " []", item));
    }
    node.forEachEntry((name, value) -> visit(path + " " + name, value));
  }
}
