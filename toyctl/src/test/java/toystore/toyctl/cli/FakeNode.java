package toystore.toyctl.cli;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/**
 * A process that answers status requests like a node. It listens on the ports of the node, and
 * passes all connections on to a {@link FakeNodeHost}. It ends when its host does.
 *
 * <p>Tests set system properties in its JVM options to make it fail: {@code fake.exit} (it ends at
 * once with this exit code), {@code fake.stubborn} (it ignores SIGTERM), {@code fake.starting} (it
 * never becomes ready), {@code fake.answers} (it lacks entries of its group, and ends after this
 * number of answers). If its directory has the file "electing", it deletes the file and knows no
 * leader in one answer. With the file "outsider", it has another history than the other nodes.
 */
public final class FakeNode {
  private FakeNode() {}

  /** A test can give the nodes of a distribution nothing else, so the class path has the port. */
  static String classPath(int hostPort) {
    return System.getProperty("java.class.path") + File.pathSeparator + hostPort;
  }

  public static void main(String[] args) throws IOException {
    Map<String, String> given = new HashMap<>();
    for (int i = 0; i + 1 < args.length; i += 2) {
      given.put(args[i], args[i + 1]);
    }
    String name = Objects.requireNonNull(given.get("--node"));
    Integer exit = Integer.getInteger("fake.exit");
    if (exit != null) {
      System.err.println("starting " + name);
      System.err.println("toystore: " + name + " cannot start for a reason");
      Runtime.getRuntime().halt(exit);
    }
    if (Boolean.getBoolean("fake.stubborn")) {
      Runtime.getRuntime().addShutdownHook(new Thread(new Semaphore(0)::acquireUninterruptibly));
    }
    Socket host = reportToHost(given);
    DataInputStream in = new DataInputStream(host.getInputStream());
    if (in.readBoolean()) {
      Path directory = Path.of(Objects.requireNonNull(given.get("--data")), name);
      Files.writeString(Files.createDirectories(directory).resolve("orders.mv.db"), "some");
    }
    if (given.containsKey("--restore")) {
      return;
    }
    InetAddress address = InetAddress.getByName(in.readUTF());
    int target = in.readInt();
    for (int port : new int[] {in.readInt(), in.readInt()}) {
      ServerSocket server = new ServerSocket(port, 0, address);
      new Thread(() -> passOn(server, target)).start();
    }
    try {
      var _ = in.read();
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private static Socket reportToHost(Map<String, String> given) throws IOException {
    given.put("pid", Long.toString(ProcessHandle.current().pid()));
    for (String key : System.getProperties().stringPropertyNames()) {
      if (key.startsWith("fake.") || key.startsWith("toystore.")) {
        given.put(key, System.getProperty(key));
      }
    }
    String path = System.getProperty("java.class.path");
    Socket host =
        connect(Integer.parseInt(path.substring(path.lastIndexOf(File.pathSeparator) + 1)));
    DataOutputStream out = new DataOutputStream(host.getOutputStream());
    out.writeInt(given.size());
    for (Map.Entry<String, String> entry : given.entrySet()) {
      out.writeUTF(entry.getKey());
      out.writeUTF(entry.getValue());
    }
    return host;
  }

  private static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static void passOn(ServerSocket server, int target) {
    try {
      while (true) {
        Socket client = server.accept();
        client.setTcpNoDelay(true);
        Socket host = connect(target);
        new Thread(() -> copy(client, host)).start();
        new Thread(() -> copy(host, client)).start();
      }
    } catch (IOException _) {
      Runtime.getRuntime().halt(1);
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has ended.
    }
  }
}
