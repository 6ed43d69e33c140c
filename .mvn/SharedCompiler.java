import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.spi.ToolProvider;

/** Runs javac for the script beside this file, until the Maven that has started it ends. */
final class SharedCompiler {
  /** A compiler can run any code, so only a user who can read the address may ask. */
  private final String secret = UUID.randomUUID().toString();

  /** The arguments are the file for the address, and the process id of Maven. */
  void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    ProcessHandle maven = ProcessHandle.of(Long.parseLong(arguments[1])).orElseThrow();
    try (ServerSocket server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      server.setSoTimeout(200);
      String address = server.getLocalPort() + " " + secret + "\n";
      Path ownerOnly = Files.createTempFile(Files.createDirectories(file.getParent()), "", "");
      Files.move(Files.writeString(ownerOnly, address), file, StandardCopyOption.ATOMIC_MOVE);
      // The Maven of an IDE outlives its builds, each of which writes another address.
      while (Files.readString(file).equals(address)) {
        if (!maven.isAlive()) {
          Files.delete(file);
          return;
        }
        try {
          Socket client = server.accept();
          Thread.ofPlatform().start(() -> compile(client));
        } catch (SocketTimeoutException _) {
          // Nobody has asked.
        }
      }
    }
  }

  /** Reads the secret and a file of arguments. Answers with the exit code and the messages. */
  private void compile(Socket client) {
    try (client) {
      var request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      if (secret.equals(request.readLine())) {
        var messages = new StringWriter();
        var out = new PrintWriter(messages);
        int status =
            ToolProvider.findFirst("javac").orElseThrow().run(out, out, request.readLine());
        client.getOutputStream().write((status + "\n" + messages).getBytes(UTF_8));
      }
    } catch (IOException _) {
      // The script has ended, or compiles by itself when it gets no answer.
    }
  }
}
