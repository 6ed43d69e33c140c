package toystore.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.TokenMessages;
import toystore.node.access.Access;
import toystore.node.access.AccessControl;
import toystore.node.access.IdentifiedClient;
import toystore.node.access.TokenRegistry;
import toystore.node.failure.StartRefusedException;
import toystore.node.overload.Entrance;
import toystore.runtime.authority.CertificateAuthority;
import toystore.runtime.authority.TokenFile;
import toystore.runtime.authority.TokenRole;
import toystore.runtime.call.OwnCertificate;
import toystore.settings.ConfigException;
import toystore.settings.StoreConfig;
import toystore.tests.support.ports.TestPorts;

/** The socket at which a front end with a certificate serves a proxy without TLS. */
@Execution(ExecutionMode.SAME_THREAD)
class ProxySocketTest {
  /** Other tests expect the first front end to have no certificate in this JVM. */
  private static final String NODE = "frontend-2";

  private static final String ME = System.getProperty("user.name");

  @TempDir private static Path certificates = Path.of("");
  private static String seller = "";

  @TempDir private Path directory = Path.of("");
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final AtomicInteger served = new AtomicInteger();
  private final CountDownLatch sold = new CountDownLatch(1);
  private final Entrance entrance =
      new Entrance(Set.of("/orders"), 1, Duration.ofMinutes(1), System::nanoTime);

  @BeforeAll
  static void issueCertificate() throws Exception {
    CertificateFiles files = new CertificateFiles(certificates);
    CertificateAuthority authority = new CertificateAuthority(files, "toy-store");
    authority.create();
    authority.issue(PeerRole.FRONTEND, NODE, List.of("127.0.0.1"), Duration.ofDays(1));
    seller = requireNonNull(new TokenFile(files.tokens()).add("eve", TokenRole.SELL, "2026-12-24"));
  }

  @AfterEach
  void close() throws Exception {
    sold.countDown();
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private Path socket() {
    return directory.resolve("proxy/" + NODE + ".sock");
  }

  private StoreConfig settings(String user) throws IOException {
    String text =
        """
        frontends: 2
        security: {certificates: '%s', anonymous: buy, proxy-sockets: '%s', proxy-user: '%s'}
        """
            .formatted(certificates, socket().getParent(), user);
    return StoreConfig.loadOnly(Files.writeString(directory.resolve("settings.yaml"), text))
        .withPortBase(TestPorts.storeBase());
  }

  private void start(StoreConfig config) throws IOException {
    var _ = OwnCertificate.read(config, NODE);
    TokenRegistry tokens =
        new TokenRegistry(new TokenFile(new CertificateFiles(certificates).tokens()), () -> 0);
    tokens.accept(tokens.poll(NODE), new TokenMessages.Answer("", null), 0);
    NodeRoutes routes =
        new NodeRoutes()
            .accept(tokens)
            .limitSalesWith(entrance)
            .get(Access.READ, "/me", this::describe)
            .post(Access.SELL, "/refunds", this::describe)
            .post("/changes", this::describe)
            .post(
                Access.BUY,
                "/orders",
                (request, response) -> {
                  sold.await();
                  describe(request, response);
                })
            .serve(TestServers.textMessage("/call"), _ -> "call " + served.incrementAndGet());
    opened.add(TestServers.start(config, NODE, routes));
  }

  private void describe(ServerRequest request, ServerResponse response) {
    served.incrementAndGet();
    ApiResponses.sendData(
        request,
        response,
        "%s, secure %s, sells %s"
            .formatted(
                IdentifiedClient.currentName(),
                request.isSecure(),
                AccessControl.maySell(request)));
  }

  private SocketChannel send(String bytes) throws IOException {
    SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket()));
    opened.add(channel);
    channel.write(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1)));
    return channel;
  }

  private static String head(String request, String... headers) {
    return request
        + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
        + String.join("", headers)
        + "\r\n";
  }

  private static String answer(SocketChannel channel) throws IOException {
    return new String(Channels.newInputStream(channel).readAllBytes(), ISO_8859_1);
  }

  private String ask(String request, String... headers) throws IOException {
    return answer(send(head(request, headers)));
  }

  @Test
  @DisplayName("A request has the rights of its token, or those of security.anonymous, and no more")
  void rightsAreThoseOfTheToken() throws IOException {
    start(settings(ME));
    String token = "Authorization: Bearer " + seller + "\r\n";

    assertThat(ask("GET /me")).contains("null, secure true, sells false");
    assertThat(ask("POST /refunds")).startsWith("HTTP/1.1 401");
    assertThat(ask("POST /changes")).startsWith("HTTP/1.1 401");
    assertThat(ask("GET /me", "Authorization: Bearer wrong\r\n")).startsWith("HTTP/1.1 401");
    assertThat(ask("POST /refunds", token)).contains("eve, secure true, sells true");
    assertThat(ask("POST /changes", token)).startsWith("HTTP/1.1 403");
    assertThat(ask("POST /refunds", token, "Origin: https://other\r\n")).startsWith("HTTP/1.1 403");
    assertThat(ask("GET /metrics")).startsWith("HTTP/1.1 404");
    assertThat(served).hasValue(2);
  }

  @Test
  @DisplayName("The socket carries no call between nodes, and no malformed request")
  void onlyCheckedHttpPasses() throws IOException {
    start(settings(ME));

    assertThat(answer(send(new String(MessageFrames.preamble(), ISO_8859_1) + "\r\n\r\n"), 12))
        .isEqualTo("HTTP/1.1 400");
    assertThat(ask("POST /call")).startsWith("HTTP/1.1 404");
    assertThat(answer(send(head("GET /me", "Host: second\r\n")), 12)).isEqualTo("HTTP/1.1 400");
    assertThat(served).hasValue(0);
  }

  private static String answer(SocketChannel channel, int bytes) throws IOException {
    return new String(Channels.newInputStream(channel).readNBytes(bytes), ISO_8859_1);
  }

  @Test
  @DisplayName("Buyers wait at the entrance, and other requests pass them")
  void buyersWaitAtTheEntrance() throws IOException {
    start(settings(ME));
    List<SocketChannel> buyers = List.of(send(head("POST /orders")), send(head("POST /orders")));
    await().until(() -> entrance.waiting() == 1);

    assertThat(ask("GET /me")).startsWith("HTTP/1.1 200");

    sold.countDown();
    for (SocketChannel buyer : buyers) {
      assertThat(answer(buyer)).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  @DisplayName("The user of the proxy can be given by its id, also if that id has a name")
  void userCanBeAnId() throws IOException {
    start(settings(Files.getAttribute(directory, "unix:uid").toString()));

    assertThat(ask("GET /me")).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"somebody-else", "424242", "9999999999"})
  @DisplayName("The connection of another user than the proxy's is closed without an answer")
  void otherUsersGetNothing(String user) throws IOException {
    start(settings(user));

    String answer;
    try {
      answer = ask("GET /me");
    } catch (IOException e) {
      assertThat(e).hasMessageFindingMatch("reset|Broken pipe");
      answer = "";
    }

    assertThat(answer).isEmpty();
    assertThat(served).hasValue(0);
  }

  @Test
  @DisplayName("A store without certificates has no socket, because it checks no token")
  void plainStoreHasNoSocket() throws IOException {
    start(settings(ME).withoutCertificates());

    assertThat(socket().getParent()).doesNotExist();
  }

  @Test
  @DisplayName("A socket that is in use stays, and one that a killed node has left is replaced")
  void leftoverStopsNoStart() throws IOException {
    StoreConfig config = settings(ME);
    var _ = config.security().socketDirectory().create();
    try (ServerSocketChannel other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      other.bind(UnixDomainSocketAddress.of(socket()));
      assertThatThrownBy(() -> start(config))
          .isInstanceOf(StartRefusedException.class)
          .hasMessageContaining(".sock is in use");
    }
    assertThat(socket()).exists();

    start(config);

    assertThat(ask("GET /me")).startsWith("HTTP/1.1 200");
  }

  @Test
  @DisplayName("A file in the socket's place is kept, and the node says so")
  void otherFileIsKept() throws IOException {
    StoreConfig config = settings(ME);
    var _ = config.security().socketDirectory().create();
    Files.writeString(socket(), "mine");

    assertThatThrownBy(() -> start(config)).hasMessageContaining("is no socket");
    assertThat(socket()).hasContent("mine");
  }

  @Test
  @DisplayName("A file in the place of the directory is named")
  void fileIsNoDirectory() throws IOException {
    Files.createFile(directory.resolve("proxy"));

    assertThatThrownBy(() -> start(settings(ME))).hasMessageContaining("proxy is no directory");
  }

  @ParameterizedTest
  @CsvSource({"proxy, rwxrwxr-x", "proxy, rwxr-xrwx", "., rwxr-xrwx"})
  @DisplayName("A directory in which another user could replace the socket is refused")
  void openDirectoryIsRefused(String which, String mode) throws IOException {
    StoreConfig config = settings(ME);
    var _ = config.security().socketDirectory().create();
    Files.setPosixFilePermissions(directory.resolve(which), PosixFilePermissions.fromString(mode));

    assertThatThrownBy(() -> start(config))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("other users may write to " + directory.resolve(which).toRealPath());
  }
}
