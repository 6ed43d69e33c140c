package toystore.tests.support.s3;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import toystore.tests.support.ports.TestPorts;

/**
 * An S3 server for tests. It runs SeaweedFS on the loopback interface, with one empty bucket. The
 * script {@code .ci/run} installs SeaweedFS.
 */
public final class S3Server implements AutoCloseable {
  public static final String BUCKET = "s3://backups";

  private final Path directory;
  private final int port = TestPorts.next();
  private final int filerPort = TestPorts.next();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process process;

  /** Starts the server, or skips the test if the program is missing. */
  public S3Server(Path directory) throws IOException {
    Optional<Path> weed =
        Stream.of((System.getenv("PATH") + ":/opt/seaweedfs/bin").split(":", -1))
            .map(folder -> Path.of(folder, "weed"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(weed.isPresent(), "SeaweedFS is not installed");
    this.directory = Files.createDirectories(directory);
    Files.writeString(
        directory.resolve("users.json"),
        """
        {"identities": [{"name": "store", "actions": ["Read", "Write", "List"],
          "credentials": [{"accessKey": "store", "secretKey": "the-secret"}]},
          {"name": "reader", "actions": ["Read", "List"],
          "credentials": [{"accessKey": "reader", "secretKey": "the-secret"}]}]}
        """);
    Files.writeString(
        credentials(),
        "AWS_ACCESS_KEY_ID=store\nAWS_SECRET_ACCESS_KEY=the-secret\nAWS_ENDPOINT_URL=http://127.0.0.1:"
            + port
            + "\n");
    List<String> command =
        new ArrayList<>(
            List.of(
                weed.orElseThrow().toString(),
                "-logtostderr",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-master.peers=none",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=64",
                "-volume.max=100",
                "-filer.port=" + filerPort,
                "-s3",
                "-s3.config=users.json",
                "-s3.port=" + port,
                "-s3.port.iceberg=0",
                "-s3.localSocket=s3.sock",
                "-filer.localSocket=filer.sock"));
    for (String other :
        List.of(
            "master.port",
            "master.port.grpc",
            "volume.port",
            "volume.port.grpc",
            "filer.port.grpc",
            "s3.port.grpc")) {
      command.add("-" + other + "=" + TestPorts.next());
    }
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("weed.log").toFile())
            .start();
    try {
      Awaitility.await("SeaweedFS")
          .ignoreExceptions()
          .until(() -> {
            // SeaweedFS creates the bucket when the first object is written to it.
            write("first", new byte[4096]);
            return send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/healthz")))
                != null;
          });
      delete("first");
    } catch (RuntimeException e) {
      close();
      throw new IOException(Files.readString(directory.resolve("weed.log")), e);
    }
  }

  /**
   * Returns the file with this server's address and access key, which a test passes to toyctl's
   * option {@code --credentials}.
   */
  public Path credentials() {
    return directory.resolve("credentials");
  }

  public long pid() {
    return process.pid();
  }

  public byte[] read(String key) throws IOException {
    return send(object(key));
  }

  public void write(String key, byte[] content) throws IOException {
    var _ = send(object(key).PUT(HttpRequest.BodyPublishers.ofByteArray(content)));
  }

  /**
   * Deletes the object with this name. If the name is a directory-like prefix, deletes all objects
   * below it.
   */
  public void delete(String key) throws IOException {
    var _ = send(object(key + "?recursive=true").DELETE());
  }

  private HttpRequest.Builder object(String key) {
    return HttpRequest.newBuilder(
        URI.create("http://127.0.0.1:" + filerPort + "/buckets/backups/" + key));
  }

  private byte[] send(HttpRequest.Builder request) throws IOException {
    HttpResponse<byte[]> answer =
        http.sendAsync(
                request.timeout(Duration.ofMinutes(1)).build(),
                HttpResponse.BodyHandlers.ofByteArray())
            .join();
    if (answer.statusCode() >= 300) {
      throw new IOException(answer.toString());
    }
    return answer.body();
  }

  @Override
  public void close() {
    http.shutdownNow();
    process.destroyForcibly().onExit().join();
  }
}
