package toystore.settings;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads a settings file into maps, lists and strings. {@link RecordBinder} later converts the
 * strings to numbers and other types.
 */
public final class YamlFile {
  /**
   * The maximum nesting depth of maps and lists. Valid settings stay below it. It stops the endless
   * recursion in a list that contains itself through a YAML alias.
   */
  private static final int MAX_DEPTH = 20;

  /**
   * The maximum total length of all values after YAML aliases are expanded. Without a limit, a few
   * lines of nested aliases could expand to gigabytes.
   */
  private static final int MAX_CHARACTERS = 1 << 20;

  /**
   * The total length of the values that were read so far. Each use of a YAML alias adds the full
   * length of the content to which it refers.
   */
  private int characters;

  private YamlFile() {}

  /**
   * Reads a file of keys and values.
   *
   * @param fileName the name of the file in error messages
   * @return the value of each key: a map, a list, a string, or null if the key has no value; empty
   *     if the file contains nothing but comments
   * @throws ConfigException if the file is invalid; the message contains the line
   */
  public static Map<String, @Nullable Object> read(Reader in, String fileName) throws IOException {
    try {
      Node root = new Yaml().compose(in);
      if (root instanceof MappingNode mapping) {
        return new YamlFile().map(mapping, 0);
      }
      if (root == null || root.getTag().equals(Tag.NULL)) {
        return new LinkedHashMap<>();
      }
      throw new ConfigException("must consist of keys and values");
    } catch (YAMLException e) {
      if (e.getCause() instanceof CharacterCodingException) {
        throw new ConfigException(fileName + ": the content is not UTF-8 text", e);
      }
      throw new ConfigException(fileName + ": " + message(e), e);
    } catch (ConfigException e) {
      throw new ConfigException(fileName + ": " + e.getMessage(), e);
    }
  }

  private static String message(YAMLException e) {
    if (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
      return line(marked.getProblemMark()) + marked.getProblem();
    }
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("not YAML");
  }

  private @Nullable Object value(Node node, int depth) {
    if (depth > MAX_DEPTH) {
      throw error(node, "nested too deeply");
    }
    characters += node instanceof ScalarNode text ? Math.max(1, text.getValue().length()) : 1;
    if (characters > MAX_CHARACTERS) {
      throw new ConfigException("the aliases make the content larger than 1 MiB");
    }
    return switch (node) {
      case ScalarNode scalar -> scalar.getTag().equals(Tag.NULL) ? null : scalar.getValue();
      case MappingNode mapping -> map(mapping, depth);
      case SequenceNode sequence ->
          sequence.getValue().stream()
              .<@Nullable Object>map(element -> value(element, depth + 1))
              .toList();
      default -> throw error(node, "neither a value nor a list");
    };
  }

  private Map<String, @Nullable Object> map(MappingNode mapping, int depth) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (NodeTuple pair : mapping.getValue()) {
      if (!(pair.getKeyNode() instanceof ScalarNode key)) {
        throw error(pair.getKeyNode(), "a key must be a single word");
      }
      if (values.containsKey(key.getValue())) {
        throw error(key, "the key '" + key.getValue() + "' is given more than once");
      }
      values.put(key.getValue(), value(pair.getValueNode(), depth + 1));
    }
    return values;
  }

  private static ConfigException error(Node node, String problem) {
    return new ConfigException(line(node.getStartMark()) + problem);
  }

  private static String line(Mark mark) {
    return "line " + (mark.getLine() + 1) + ": ";
  }
}
