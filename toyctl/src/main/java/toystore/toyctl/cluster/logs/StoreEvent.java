package toystore.toyctl.cluster.logs;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import toystore.protocol.codec.JsonWritable;

/**
 * Something that happened to a node: a start, a stop, a crash, an election, or a problem.
 *
 * @param level "INFO", "WARNING" or "SEVERE"
 */
public record StoreEvent(LocalDateTime time, String node, String level, String text)
    implements JsonWritable {
  private static final String INFO = "INFO";

  private static final String SUPERVISOR = "supervisor";

  /** The classes of nodes whose messages of the level INFO are events. */
  public static final Set<String> SOURCES =
      Set.of(
          "toystore.node.Node",
          "toystore.node.replica.ReplicaEvents",
          "toystore.order.log.CatchUpReport",
          "toystore.catalog.CatalogOpening",
          "toystore.frontend.PurchaseReadiness");

  @Override
  public void write(JsonGenerator out) throws IOException {
    out.writeStartObject();
    LogLine.writeTime(out, time);
    out.writeStringField("node", node);
    out.writeStringField("level", level);
    out.writeStringField("text", text);
    out.writeEndObject();
  }

  static @Nullable StoreEvent of(LogLine line, String level, String source, String text) {
    return !level.equals(INFO) || source.equals(SUPERVISOR) || SOURCES.contains(source)
        ? new StoreEvent(line.time(), line.node(), level, text)
        : null;
  }
}
