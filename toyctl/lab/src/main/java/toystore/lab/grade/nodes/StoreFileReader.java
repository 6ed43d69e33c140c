package toystore.lab.grade.nodes;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.lab.grade.judge.AnswerField;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.lab.grade.nodes.StoreFile.Routes;
import toystore.settings.ConfigException;
import toystore.settings.YamlFile;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/** Reads and validates the YAML file that describes a store to {@code toyctl grade}. */
public final class StoreFileReader {
  private static final String HINT = "toyctl grade --help";
  private static final BoundedInput INPUT = new BoundedInput("the description of a store", 1);
  private static final String PATH = "/[-\\w./?=&%~]*";

  /**
   * Matches the allowed URLs of the front end. The host must be {@code localhost} or a literal
   * loopback address, so the grader cannot send anything to another host.
   */
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "http://(localhost|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}|\\[::1])(:\\d{1,5})?(/[-\\w./]*)?");

  private StoreFileReader() {}

  public static StoreFile read(Path file) {
    if (Files.isDirectory(file)) {
      throw new ToyctlException(
          ExitCode.USAGE,
          file.toString(),
          "is a directory; name the file that describes the store",
          HINT);
    }
    Map<String, @Nullable Object> content;
    try (Reader text = new StringReader(INPUT.text(file))) {
      content = YamlFile.read(text, file.toString());
    } catch (IOException e) {
      throw new ToyctlException(ExitCode.USAGE, file.toString(), ErrorText.reason(e), HINT, e);
    } catch (ConfigException e) {
      throw new ToyctlException(ExitCode.USAGE, "grade", String.valueOf(e.getMessage()), HINT, e);
    }
    Keys top =
        new Keys(file.toString(), content).only("url products routes fields purchase build nodes");
    String url = top.text("url");
    if (!LOOPBACK.matcher(url).matches() || URI.create(url).getPort() > 65_535) {
      throw top.error(
          "'url' must be on loopback and begin with http://, as in http://127.0.0.1:12503, and is "
              + url);
    }
    Keys routes = top.keys("routes").only("product buy order");
    List<?> listed = top.list("nodes");
    List<Node> nodes =
        IntStream.range(0, listed.size())
            .mapToObj(index -> node(top.keys("node " + (index + 1), listed.get(index))))
            .toList();
    if (nodes.isEmpty()) {
      throw top.error("'nodes' must list at least one node");
    }
    requireDistinct(top, nodes, "name", Node::name);
    requireDistinct(top, nodes, "port", Node::port);
    requireDistinct(top, nodes, "id", Node::id);
    return new StoreFile(
        file,
        URI.create(url.replaceFirst("/+$", "")),
        top.list("products").stream().map(name -> top.text("products", name)).distinct().toList(),
        new Routes(
            route(routes, "product", "/products/", "{name}"),
            route(routes, "buy", "/orders", ""),
            route(routes, "order", "/orders/", "{number}")),
        fields(top.keys("fields").only("stock price placed number name quantity")),
        purchase(top),
        Stream.of("routes", "fields", "purchase")
            .filter(key -> !top.keys(key).values.isEmpty())
            .toList(),
        top.optional("build"),
        nodes);
  }

  private static String route(Keys routes, String key, String usual, String variable) {
    String path = routes.optional(key);
    if (path != null && !(path.contains(variable) && path.replace(variable, "").matches(PATH))) {
      throw routes.error("'%s' must be a path such as %s%s".formatted(key, usual, variable));
    }
    return path == null ? usual + variable : path;
  }

  private static Map<AnswerField, String> fields(Keys keys) {
    Map<AnswerField, String> pointers = new EnumMap<>(AnswerField.class);
    for (AnswerField field : AnswerField.values()) {
      String pointer = keys.optional(field.key());
      if (pointer != null) {
        if (!pointer.startsWith("/")) {
          throw keys.error(
              "'%s' must be a JSON Pointer such as /data/qty, and is %s"
                  .formatted(field.key(), pointer));
        }
        pointers.put(field, pointer);
      }
    }
    return pointers;
  }

  private static Map<String, String> purchase(Keys top) {
    Map<String, String> body = new LinkedHashMap<>();
    top.keys("purchase")
        .values
        .forEach(
            (key, value) -> body.put(key.toString(), value instanceof String text ? text : ""));
    if (body.isEmpty()) {
      return new TreeMap<>(Map.of("name", "{name}", "quantity", "{quantity}"));
    }
    if (body.containsValue("") || !body.values().containsAll(List.of("{name}", "{quantity}"))) {
      throw top.error(
          "'purchase' must have only texts as values, with {name} and {quantity} in quotes, as in {toy: \"{name}\", qty: \"{quantity}\"}");
    }
    return body;
  }

  private static Node node(Keys keys) {
    keys.only("name role id run run-again dir env port orders orders-command");
    String role = keys.text("role");
    if (!Set.of("catalog", "order", "frontend").contains(role)) {
      throw keys.error("'role' must be catalog, order or frontend, and is " + role);
    }
    boolean isReplica = role.equals("order");
    String orders = keys.optional("orders");
    String command = keys.optional("orders-command");
    if (!isReplica && (orders != null || command != null || keys.optional("id") != null)) {
      throw keys.error("only the role order has 'id', 'orders' and 'orders-command'");
    }
    if (orders != null && command != null) {
      throw keys.error("give either 'orders' or 'orders-command'");
    }
    String dirText = keys.optional("dir");
    Path dir = inside(keys, "dir", Path.of(dirText == null ? "" : dirText));
    Keys variables = keys.keys("env");
    Map<String, String> env = new LinkedHashMap<>();
    variables.values.forEach((name, value) -> {
      if (!name.toString().matches("[^=\0]+")) {
        throw variables.error("'" + name + "' is no name of a variable; write NAME: value");
      }
      boolean empty = value == null || value.equals("");
      env.put(name.toString(), empty ? "" : variables.text(name.toString(), value));
    });
    return new Node(
        TextTable.printable(keys.text("name")),
        role.equals("catalog"),
        isReplica ? keys.number("id", 0, 999_999_999) : null,
        keys.text("run"),
        keys.text(keys.optional("run-again") == null ? "run" : "run-again"),
        dir,
        env,
        keys.number("port", 1, 65_535),
        orders == null ? null : inside(keys, "orders", dir.resolve(orders)),
        command);
  }

  private static Path inside(Keys keys, String key, Path path) {
    if (path.isAbsolute() || path.normalize().startsWith("..")) {
      throw keys.error(
          "'%s' must be a relative path inside the file's folder, because the store runs in a copy of it"
              .formatted(key));
    }
    return path.normalize();
  }

  private static void requireDistinct(
      Keys top, List<Node> nodes, String key, Function<Node, @Nullable Object> field) {
    Set<Object> seen = new HashSet<>();
    for (Node node : nodes) {
      Object value = field.apply(node);
      if (value != null && !seen.add(value)) {
        throw top.error("two nodes have the " + key + " " + value);
      }
    }
  }

  /** One mapping of the YAML file, with its location in the file for use in error messages. */
  private record Keys(String location, Map<?, ? extends @Nullable Object> values) {
    ToyctlException error(String why) {
      return new ToyctlException(ExitCode.USAGE, location, TextTable.printable(why), HINT);
    }

    Keys only(String names) {
      List<String> known = List.of(names.split(" "));
      for (Object key : values.keySet()) {
        if (!known.contains(key.toString())) {
          throw error("unknown key '" + key + "'; the keys are " + String.join(", ", known));
        }
      }
      return this;
    }

    Keys keys(String key) {
      return keys(key, values.get(key) == null ? Map.of() : values.get(key));
    }

    Keys keys(String name, @Nullable Object value) {
      if (value instanceof Map<?, ?> map) {
        return new Keys(location + ", " + name, map);
      }
      throw error(name + " must consist of keys and values, as in {key: value}");
    }

    List<?> list(String key) {
      return switch (values.get(key)) {
        case null -> List.of();
        case List<?> list -> list;
        default -> throw error("'" + key + "' must be a list, as in [one, two]");
      };
    }

    @Nullable String optional(String key) {
      return values.get(key) == null ? null : text(key);
    }

    String text(String key) {
      return text(key, values.get(key));
    }

    String text(String key, @Nullable Object value) {
      if (value instanceof String text && !text.isBlank() && text.indexOf(0) < 0) {
        return text;
      }
      throw error("'" + key + (value == null ? "' is missing" : "' must have a text as its value"));
    }

    int number(String key, int least, int most) {
      String text = text(key);
      int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
      if (number < least || number > most) {
        throw error(
            "'%s' must be a number from %d to %d, and is %s".formatted(key, least, most, text));
      }
      return number;
    }
  }
}
