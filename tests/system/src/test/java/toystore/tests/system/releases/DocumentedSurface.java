package toystore.tests.system.releases;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import toystore.tests.support.files.FileTrees;

/**
 * The names that a built checkout offers to programs. Other tests hold the generated pages and
 * {@code openapi.yaml} to the running store, so this class reads only files.
 */
final class DocumentedSurface {
  private static final String OPENAPI =
      "services/frontend/src/main/resources/toystore/frontend/openapi.yaml";
  private static final String WORD = "[A-Za-z]\\w*";
  private static final String VARIABLE =
      "\\b((?:AWS|BUCKET|JAVA|SHOP|STORE|STRIPE|TOYSTORE)_[A-Z_]+|[A-Z]+_PROXY)\\b";

  /** A class, a call, or a name by itself. Other words in examples are their own variables. */
  private static final String JAVA_NAME = "\\b([A-Z]\\w*|\\w+(?=\\()|(?<=`)\\w+(?=`))";

  private final Path home;
  private final JsonNode api;

  /** Each item, such as a command or a route, with its parts, such as options or fields. */
  private final SortedMap<String, Set<String>> items = new TreeMap<>();

  DocumentedSurface(Path home) throws IOException {
    this.home = home;
    // Jackson's reader of YAML does not resolve aliases.
    Object description = new Yaml().load(Files.readString(home.resolve(OPENAPI)));
    this.api = new ObjectMapper().valueToTree(description);
    addCommands();
    addRoutes();
    find("(?m)^\\| `([^`]+)`", page("settings")).forEach(name -> item("setting " + name));
    addMetrics();
    for (Path page : LastManual.pages(home)) {
      find(VARIABLE, Files.readString(page)).forEach(name -> item("variable " + name));
    }
    addJava();
    addTypeScript();
  }

  SortedMap<String, Set<String>> offered() {
    return items;
  }

  /** Leaves out the names of the clients that their pages do not show. */
  SortedMap<String, Set<String>> documented() throws IOException {
    SortedMap<String, Set<String>> shown = new TreeMap<>(items);
    for (String client : List.of("java", "typescript")) {
      String code = String.join(" ", find("(?s)(```.*?```|`[^`]+`)", page(client)));
      Set<String> words =
          Set.copyOf(find(client.equals("java") ? JAVA_NAME : "(" + WORD + ")", code));
      String kind = client + " ";
      shown
          .keySet()
          .removeIf(key -> key.startsWith(kind) && !words.contains(key.substring(kind.length())));
    }
    return shown;
  }

  private void addCommands() throws IOException {
    Set<String> options = item("command toyctl");
    for (String line : page("commands").lines().toList()) {
      if (line.startsWith("## toyctl ") || line.startsWith("### toyctl ")) {
        options = item("command " + line.replaceFirst("#+ toyctl ", ""));
      }
      for (String argument : find("^\\| `([^`]+)`", line)) {
        options.addAll(find("(?:^|[ |])(-[-\\[\\]\\w]+|[a-z][-a-z]*)", argument));
      }
    }
  }

  private void addRoutes() {
    for (Map.Entry<String, JsonNode> path : api.get("paths").properties()) {
      for (String method : List.of("get", "post")) {
        JsonNode operation = path.getValue().path(method);
        if (!operation.isMissingNode()) {
          Set<String> parts = item(method.toUpperCase(Locale.ROOT) + " " + path.getKey());
          for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolved(reference);
            addFields(parameter.get("name").asString(), parameter.path("schema"), parts);
          }
          addBody("request", operation.path("requestBody"), parts);
          addBody("answer", operation.at("/responses/200"), parts);
        }
      }
    }
    addFields("answer", api.at("/components/schemas/Error"), item("answer error"));
  }

  private void addBody(String name, JsonNode body, Set<String> parts) {
    resolved(body).path("content").forEach(type -> addFields(name, type.path("schema"), parts));
  }

  /** Adds the path of each field, and each word that a field can have. */
  private void addFields(String path, JsonNode reference, Set<String> parts) {
    JsonNode schema = resolved(reference);
    parts.add(path);
    schema.path("enum").forEach(word -> parts.add(path + "=" + word.asString()));
    if (schema.has("const")) {
      parts.add(path + "=" + schema.get("const").asString());
    }
    schema.path("properties").forEachEntry((name, of) -> addFields(path + ":" + name, of, parts));
    if (schema.has("items")) {
      addFields(path, schema.get("items"), parts);
    }
    for (String choice : List.of("allOf", "anyOf", "oneOf")) {
      schema.path(choice).forEach(variant -> addFields(path, variant, parts));
    }
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? resolved(api.at(node.get("$ref").asString().substring(1))) : node;
  }

  private void addMetrics() throws IOException {
    Pattern.compile("(?m)^\\| `(\\w+)` \\| \\w+ \\|([^|]*)")
        .matcher(page("metrics"))
        .results()
        .forEach(row -> item("metric " + row.group(1)).addAll(find("`(\\w+)`", row.group(2))));
  }

  /** Adds the public classes and methods in the jars that a shop's program uses. */
  private void addJava() throws IOException {
    for (Path jar : FileTrees.children(home.resolve("toyctl/target/dist/lib"))) {
      if (jar.toString().matches(".*/toystore-(client|protocol|api)-\\d[^/]*")) {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
          for (Path file : FileTrees.paths(files.getPath("/"))) {
            if (file.toString().matches("/toystore/(client|api|protocol/api)/.*\\.class")) {
              addClass(ClassFile.of().parse(Files.readAllBytes(file)));
            }
          }
        }
      }
    }
  }

  private void addClass(ClassModel type) {
    if (type.flags().has(AccessFlag.PUBLIC)) {
      item("java " + type.thisClass().asInternalName().replaceFirst(".*[/$]", ""));
      type.methods().stream()
          .filter(method -> method.flags().has(AccessFlag.PUBLIC))
          .forEach(method -> item("java " + method.methodName()));
    }
  }

  /** Adds what the sources export, and the members of their classes and interfaces. */
  private void addTypeScript() throws IOException {
    for (Path file : FileTrees.children(home.resolve("clients/typescript/src"))) {
      String code = Files.readString(file);
      Stream.of(
              "(?m)^export (?:async )?\\w+\\*? (" + WORD + ")",
              "(?m)^  (?:async |readonly |override )*\\*?(" + WORD + ")\\??[:(<]")
          .flatMap(declaration -> find(declaration, code).stream())
          .forEach(name -> item("typescript " + name));
    }
  }

  private Set<String> item(String name) {
    return items.computeIfAbsent(name, _ -> new TreeSet<>());
  }

  private String page(String name) throws IOException {
    return Files.readString(home.resolve("docs/reference/" + name + ".md"));
  }

  /** The first group of each match. */
  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
