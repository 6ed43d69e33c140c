package toystore.toyctl.cli;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.GroupMembers;
import toystore.internal.message.NodeDetails;
import toystore.internal.message.NodeStatus;
import toystore.runtime.cluster.MemberGroup;
import toystore.runtime.cluster.NodeSettings;
import toystore.runtime.cluster.ReleaseCheck;
import toystore.settings.Founding;
import toystore.settings.RecordedSettings;
import toystore.settings.RememberedSettings;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology;
import toystore.tests.support.ports.TestPorts;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;

/**
 * The part of a {@link FakeNode} that runs in the JVM of the tests: it reads the settings, and
 * answers the requests. A new JVM would need a second to load the libraries for this.
 */
final class FakeNodeHost {
  /** The port at which fake nodes report. */
  static final int PORT = listen();

  private final Socket process;

  /** The options and the system properties of the process. */
  private final Map<String, String> given = new HashMap<>();

  private final Path data;
  private final StoreConfig config;
  private final Topology.Node self;
  private final AtomicInteger answersLeft;

  private FakeNodeHost(Socket process) throws IOException {
    this.process = process;
    DataInputStream in = new DataInputStream(process.getInputStream());
    for (int left = in.readInt(); left > 0; left--) {
      given.put(in.readUTF(), in.readUTF());
    }
    data = Path.of(required("--data"));
    String file = given.get("--config");
    config =
        RememberedSettings.load(
                data, file == null ? null : Path.of(file), RecordedSettings.read(data))
            .withPortBase(Integer.parseInt(required("toystore.port-base")))
            .withFrontends(Integer.parseInt(required("toystore.frontends")));
    self = config.node(required("--node"));
    answersLeft = new AtomicInteger(Integer.parseInt(given.getOrDefault("fake.answers", "-1")));
  }

  private String required(String name) {
    return Objects.requireNonNull(given.get(name), name);
  }

  private static int listen() {
    try {
      ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
      Thread.ofVirtual().start(() -> acceptOne(server));
      return server.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void acceptOne(ServerSocket server) {
    try (Socket process = server.accept()) {
      Thread.ofVirtual().start(() -> acceptOne(server));
      new FakeNodeHost(process).serve();
    } catch (IOException _) {
      // The process was killed, or it ends now because its connection is closed.
    }
  }

  /** Tells the process what it needs to know, and answers until the process ends. */
  private void serve() throws IOException {
    // A fake front end on port 0 makes its neighbours the ports of a store. If this node answered
    // on one of them, the commands of that test would find a node of another store there.
    try (FakeServer server = new FakeServer(TestPorts.next(), this::answer)) {
      DataOutputStream out = new DataOutputStream(process.getOutputStream());
      out.writeBoolean(self.role() != Role.FRONTEND);
      out.writeUTF(self.host());
      out.writeInt(server.port());
      out.writeInt(config.observePort(self));
      out.writeInt(config.httpPort(self));
      var _ = process.getInputStream().read();
    }
  }

  private Reply answer(Request request) throws IOException {
    return switch (request.path()) {
      case ApiPaths.STATUS -> {
        if (request.query().contains("release")) {
          yield Reply.ok(
              new ReleaseCheck.Told(self.name(), config.cluster(), ReleaseCheck.RELEASE));
        }
        if (answersLeft.getAndDecrement() == 0) {
          process.shutdownOutput();
        }
        yield Reply.ok(
            status(isOutsider() || Files.deleteIfExists(data.resolve(self.name(), "electing"))));
      }
      case "/group" -> {
        UUID group = new UUID(0, isOutsider() ? 2 : 1);
        yield Reply.ok(
            MemberGroup.of(config, self, new Founding("", group, List.of(group)), group));
      }
      case "/leadership" -> Reply.ok(List.of());
      case "/members" -> Reply.ok(new GroupMembers(List.of("order-1", "order-2", "order-3")));
      case "/settings" -> Reply.ok(new NodeSettings(config.sharedValues(), null));
      default -> Reply.problem(404, "no such path");
    };
  }

  private boolean isOutsider() {
    return Files.exists(data.resolve(self.name(), "outsider"));
  }

  private NodeStatus status(boolean electing) {
    boolean order = self.role() == Role.ORDER;
    boolean hasLog = self.role() != Role.FRONTEND;
    boolean leads = self.name().equals("order-3") && !electing;
    return new NodeStatus(
        self.name(),
        order ? (leads ? "leader" : "follower") : self.role().name().toLowerCase(Locale.ROOT),
        given.containsKey("fake.starting") ? "starting" : electing ? NodeStatus.WAITING : "ready",
        config.cluster(),
        self.role() == Role.CATALOG
            ? config.nodes(Role.CATALOG).getFirst().name()
            : electing ? null : "order-3",
        hasLog ? 1L : null,
        hasLog ? 9L : null,
        hasLog ? (given.containsKey("fake.answers") ? 1L : 9L) : null,
        order ? 20L : null,
        order ? "abc" : null,
        order ? "missed no orders" : null,
        leads
            ? List.of(new NodeStatus.PeerLag("order-1", 0), new NodeStatus.PeerLag("order-2", 2))
            : null,
        Long.parseLong(required("pid")),
        4.2,
        System.currentTimeMillis(),
        NodeDetails.NONE);
  }
}
