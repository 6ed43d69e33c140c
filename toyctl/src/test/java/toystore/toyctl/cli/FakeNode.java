package toystore.toyctl.cli;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import toystore.client.cluster.NodeSettings;
import toystore.config.RecordedSettings;
import toystore.config.RememberedSettings;
import toystore.config.Role;
import toystore.config.StoreConfig;
import toystore.config.Topology;
import toystore.protocol.api.ApiPaths;
import toystore.protocol.codec.Json;
import toystore.protocol.message.GroupMembers;
import toystore.protocol.message.NodeStatus;

/**
 * A process that answers status requests like a node. Tests set system properties in its JVM
 * options to make it fail: {@code fake.exit} (it ends at once with this exit code), {@code
 * fake.stubborn} (it ignores SIGTERM), {@code fake.starting} (it never becomes ready), {@code
 * fake.answers} (it lacks entries of its group, and ends after this number of answers). If its
 * directory has the file "electing", it deletes the file and knows no leader in one answer.
 */
public final class FakeNode {
  private FakeNode() {}

  public static void main(String[] args) throws IOException {
    String name = argument(args, "--node");
    String configFile = argument(args, "--config");
    if (name == null) {
      throw new IllegalArgumentException("no --node");
    }
    Integer exit = Integer.getInteger("fake.exit");
    if (exit != null) {
      System.err.println("starting " + name);
      System.err.println("toystore: " + name + " cannot start for a reason");
      Runtime.getRuntime().halt(exit);
    }
    if (Boolean.getBoolean("fake.stubborn")) {
      Runtime.getRuntime().addShutdownHook(new Thread(FakeNode::waitForever));
    }
    String data = argument(args, "--data");
    Path file = configFile == null ? null : Path.of(configFile);
    StoreConfig config =
        data == null
            ? StoreConfig.load(file)
            : RememberedSettings.load(Path.of(data), file, RecordedSettings.read(Path.of(data)));
    Topology.Node self = config.node(name);
    if (data != null && self.role() != Role.FRONTEND) {
      Files.createDirectories(Path.of(data, name));
      Files.writeString(Path.of(data, name, "orders.mv.db"), "some");
    }
    if (argument(args, "--restore") != null) {
      return;
    }
    HttpServer server =
        HttpServer.create(new InetSocketAddress(self.host(), config.httpPort(self)), 0);

    AtomicInteger answersLeft =
        new AtomicInteger(Integer.getInteger("fake.answers", Integer.MAX_VALUE));
    server.createContext(
        ApiPaths.STATUS,
        exchange -> {
          boolean electing = data != null && Files.deleteIfExists(Path.of(data, name, "electing"));
          byte[] status = Json.toJson(status(config, self, electing));
          exchange.sendResponseHeaders(200, status.length);
          exchange.getResponseBody().write(status);
          exchange.close();
          if (answersLeft.decrementAndGet() == 0) {
            Runtime.getRuntime().halt(1);
          }
        });
    server.createContext(
        ApiPaths.LEADERSHIP,
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    serve(server, ApiPaths.MEMBERS, new GroupMembers(List.of("order-1", "order-2", "order-3")));
    HttpServer observe =
        HttpServer.create(new InetSocketAddress(self.host(), config.observePort(self)), 0);
    serve(observe, NodeSettings.PATH, new NodeSettings(config.sharedValues(), null));
    observe.start();
    server.start();
  }

  static void serve(HttpServer server, String path, Object value) {
    byte[] body = Json.toJson(value);
    server.createContext(
        path,
        exchange -> {
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  private static NodeStatus status(StoreConfig config, Topology.Node self, boolean electing) {
    boolean order = self.role() == Role.ORDER;
    boolean hasLog = self.role() != Role.FRONTEND;
    boolean leads = self.name().equals("order-3") && !electing;
    return new NodeStatus(
        self.name(),
        order ? (leads ? "leader" : "follower") : self.role().name().toLowerCase(Locale.ROOT),
        Boolean.getBoolean("fake.starting") ? "starting" : electing ? NodeStatus.WAITING : "ready",
        config.cluster(),
        self.role() == Role.CATALOG
            ? config.nodes(Role.CATALOG).getFirst().name()
            : electing ? null : "order-3",
        hasLog ? 1L : null,
        hasLog ? 9L : null,
        hasLog ? (Integer.getInteger("fake.answers") == null ? 9L : 1L) : null,
        order ? 20L : null,
        order ? "abc" : null,
        order ? "missed no orders" : null,
        leads
            ? List.of(new NodeStatus.PeerLag("order-1", 0), new NodeStatus.PeerLag("order-2", 2))
            : null,
        ProcessHandle.current().pid(),
        4.2,
        System.currentTimeMillis());
  }

  private static @Nullable String argument(String[] args, String name) {
    for (int i = 0; i + 1 < args.length; i++) {
      if (args[i].equals(name)) {
        return args[i + 1];
      }
    }
    return null;
  }

  private static void waitForever() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
