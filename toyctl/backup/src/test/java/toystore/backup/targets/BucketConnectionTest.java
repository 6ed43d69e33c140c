package toystore.backup.targets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections to a bucket that stall, break, or need the seller's own authority. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class BucketConnectionTest {
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final String PASSWORD = "made-up";

  @TempDir private static Path keys = Path.of("");
  @TempDir private Path root = Path.of("");

  @BeforeAll
  static void createCertificate() throws Exception {
    List<String> keytool =
        new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    keytool.addAll(
        List.of(
            ("-genkeypair -keyalg EC -dname CN=bucket -ext san=ip:127.0.0.1 -keystore keys -storepass "
                    + PASSWORD)
                .split(" ", -1)));
    assertThat(new ProcessBuilder(keytool).directory(keys.toFile()).start().waitFor()).isZero();
    Files.writeString(
        keys.resolve("ca.pem"),
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder()
                .encodeToString(keyStore().getCertificate("mykey").getEncoded())
            + "\n-----END CERTIFICATE-----\n");
  }

  private static KeyStore keyStore() throws Exception {
    return KeyStore.getInstance(keys.resolve("keys").toFile(), PASSWORD.toCharArray());
  }

  private static SSLContext tls() throws Exception {
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keyStore(), PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  private BucketTarget open(FakeBucket bucket, Duration silence, String... variables)
      throws IOException {
    return new BucketTarget(
        FakeBucket.ADDRESS,
        new BucketAccess(
            Map.of(), bucket.credentials(keys, variables), new RefusedLogins(), silence),
        root,
        _ -> {});
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("An upload that the server stops reading does not hang, with and without TLS")
  void stalledUpload(boolean encrypted) throws Exception {
    try (FakeBucket bucket = new FakeBucket(encrypted ? tls() : null);
        BucketTarget target = open(bucket, SHORT, "AWS_CA_BUNDLE=ca.pem")) {
      AtomicBoolean stalled = new AtomicBoolean();
      // The repetition is refused, so that a busy computer need not upload it in time.
      bucket.fault =
          request ->
              request.is("PUT", "large")
                  && (stalled.getAndSet(true) ? request.refuse(400, "Again", "") : request.stall());

      // This is more than the buffers of both sockets take.
      assertThatThrownBy(
              () -> target.add(root, root.resolve("large"), out -> out.write(new byte[12 << 20])))
          .hasMessageMatching(".*(Again.*large|large.*no answer in time).*");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "A download or a listing that stalls or breaks in the middle fails, and leaves no file")
  void halfAnAnswer(boolean stalls) throws Exception {
    try (FakeBucket bucket = new FakeBucket(null);
        BucketTarget target = open(bucket, SHORT.dividedBy(4))) {
      bucket.fault =
          request -> {
            request.exchange.sendResponseHeaders(200, 1_000);
            request.exchange.getResponseBody().write(new byte[] {'<', 'L'});
            request.exchange.getResponseBody().flush();
            return !stalls || request.stall();
          };

      assertThatThrownBy(() -> target.fetch(root.resolve("file")))
          .hasMessageContainingAll("file", "has failed");
      assertThat(root).isEmptyDirectory();
      assertThatThrownBy(() -> target.list(root)).hasMessageContaining("has failed");
    }
  }

  @Test
  @DisplayName("An upload that is slow but moves has no time limit")
  void slowUpload() throws Exception {
    try (FakeBucket bucket = new FakeBucket(null);
        BucketTarget target = open(bucket, Duration.ofSeconds(2))) {
      bucket.fault =
          request -> {
            while (request.exchange.getRequestBody().readNBytes(1 << 20).length > 0) {
              // This is the speed of the line.
              Thread.sleep(70);
            }
            return false;
          };

      assertThat(target.add(root, root.resolve("large"), out -> out.write(new byte[32 << 20])))
          .isTrue();
    }
  }

  @Test
  @DisplayName("An interrupt ends a request at once, and the caller still sees it")
  void interrupt() throws Exception {
    try (FakeBucket bucket = new FakeBucket(null);
        BucketTarget target = open(bucket, Duration.ofHours(1))) {
      Thread caller = Thread.currentThread();
      bucket.fault =
          request -> {
            caller.interrupt();
            return request.stall();
          };

      assertThatThrownBy(() -> target.add(root, root.resolve("piece"), out -> out.write(1)))
          .hasMessageContaining("piece");
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  @DisplayName("AWS_CA_BUNDLE names the authority of the server, and errors say so")
  void ownAuthority() throws Exception {
    try (FakeBucket bucket = new FakeBucket(tls());
        BucketTarget trusting = open(bucket, LONG, "AWS_CA_BUNDLE=" + keys.resolve("ca.pem"));
        BucketTarget plain = open(bucket, LONG)) {
      assertThat(trusting.list(root)).isEmpty();
      assertThatThrownBy(() -> plain.list(root)).hasMessageContaining("AWS_CA_BUNDLE");
      for (String wrong : List.of("absent.pem", "bucket.env")) {
        assertThatThrownBy(() -> open(bucket, LONG, "AWS_CA_BUNDLE=" + wrong))
            .hasMessageContainingAll("AWS_CA_BUNDLE", wrong);
      }
    }
  }

  /** A proxy that wants a password, and then makes tunnels to one port of the loopback address. */
  private static final class Tunnels implements AutoCloseable {
    private static final String LOGIN =
        Base64.getEncoder().encodeToString("a:p@ss".getBytes(UTF_8));

    final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    final AtomicInteger made = new AtomicInteger();
    final AtomicInteger wrongLogins = new AtomicInteger();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    Tunnels() throws IOException {
      var _ = threads.submit(this::accept);
    }

    String address() {
      return "a:p%40ss@127.0.0.1:" + server.getLocalPort();
    }

    private boolean accept() throws IOException {
      while (true) {
        Socket client = server.accept();
        var _ = threads.submit(() -> serve(client));
      }
    }

    private long serve(Socket client) throws IOException {
      try (client) {
        var reader = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        List<String> head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
        OutputStream out = client.getOutputStream();
        if (head.stream().noneMatch(("Proxy-Authorization: Basic " + LOGIN)::equalsIgnoreCase)) {
          if (head.stream().anyMatch(line -> line.matches("(?i)Proxy-Authorization:.*"))) {
            wrongLogins.incrementAndGet();
          }
          out.write(
              "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"a\"\r\nConnection: close\r\n\r\n"
                  .getBytes(UTF_8));
          return 0;
        }
        int port = Integer.parseInt(head.getFirst().split("[ :]", -1)[2]);
        try (Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
          made.incrementAndGet();
          out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
          var _ =
              threads.submit(() -> client.getInputStream().transferTo(target.getOutputStream()));
          return target.getInputStream().transferTo(out);
        }
      }
    }

    @Override
    public void close() throws IOException {
      server.close();
      threads.shutdownNow();
    }
  }

  @ParameterizedTest
  @DisplayName("A bucket with https is asked through the proxy, which alone gets its password")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          HTTPS_PROXY=http://PROXY | NO_PROXY=               | true
          https_proxy=PROXY        | no_proxy=7.0.0.1,(      | true
          HTTP_PROXY=http://PROXY  | NO_PROXY=example.com    | true
          HTTPS_PROXY=http://PROXY | NO_PROXY=a, 127.0.0.1   | false
          HTTPS_PROXY=http://PROXY | no_proxy=.0.0.1         | false
          HTTPS_PROXY=http://PROXY | NO_PROXY=*              | false
          HTTP_PROXY=http://PROXY  | NO_PROXY=127.0.*        | false
          HTTPS_PROXY=socks5://PROXY | NO_PROXY=127.0.0.1    | false
          """)
  void proxy(String proxy, String exceptions, boolean used) throws Exception {
    try (FakeBucket bucket = new FakeBucket(tls());
        Tunnels tunnels = new Tunnels()) {
      String[] variable = proxy.split("=", 2);
      var environment = Map.of(variable[0], variable[1].replace("PROXY", tunnels.address()));
      Path file = bucket.credentials(keys, "AWS_CA_BUNDLE=ca.pem", exceptions);
      bucket.fault =
          request ->
              request.exchange.getRequestHeaders().containsKey("Proxy-Authorization")
                  && request.refuse(400, "HasPassword", "");
      try (var target =
          new BucketTarget(
              FakeBucket.ADDRESS,
              new BucketAccess(environment, file, new RefusedLogins()),
              root,
              _ -> {})) {
        assertThat(target.add(root, root.resolve("piece"), out -> out.write(1))).isTrue();
      }
      assertThat(tunnels.made.get() > 0).isEqualTo(used);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  @DisplayName("A proxy gets a wrong password once, because more attempts can lock the account")
  void wrongPasswordOfProxy(boolean encrypted, boolean upload) throws Exception {
    try (FakeBucket bucket = new FakeBucket(encrypted ? tls() : null);
        Tunnels tunnels = new Tunnels();
        BucketTarget target =
            open(bucket, LONG, "HTTP_PROXY=" + tunnels.address().replace("p%40ss", "secret"))) {
      assertThatThrownBy(
              upload
                  ? () -> target.add(root, root.resolve("piece"), out -> out.write(1))
                  : () -> target.list(root))
          .satisfies(_ -> assertThat(tunnels.wrongLogins).hasValue(1))
          .hasMessageContaining("check the user and password in HTTP_PROXY")
          .hasMessageNotContaining("secret");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"socks5://a:secret@127.0.0.1:1", "http://a:secret@", "secret :1"})
  @DisplayName("A proxy that toyctl cannot use is refused, without its password in the message")
  void unusableProxy(String address) throws Exception {
    try (FakeBucket bucket = new FakeBucket(tls())) {
      assertThatThrownBy(() -> open(bucket, LONG, "HTTPS_PROXY=" + address))
          .hasMessageContaining("HTTPS_PROXY must be")
          .hasMessageNotContaining("secret");
    }
  }
}
