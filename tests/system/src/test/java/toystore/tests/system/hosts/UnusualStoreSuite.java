package toystore.tests.system.hosts;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.db.log.tls.PeerRole;
import toystore.db.log.tls.ProcessCertificate;
import toystore.internal.message.MessageFrames;
import toystore.runtime.authority.CertificateAuthority;
import toystore.runtime.authority.CertificateSummary;
import toystore.tests.system.TestStore;
import toystore.tests.system.TlsProbe;
import toystore.tests.system.ToyctlProcess;
import toystore.tests.system.api.JavaShopTest;
import toystore.tests.system.pages.OfficeSuite;
import toystore.tests.system.pages.TestBrowser;

/**
 * A store with unusual hosts, in a directory with an unusual name. Other computers can reach some
 * of its nodes, so the store has certificates. {@link UnusualStoreTest} runs these tests.
 *
 * <p>Helidon 4.5 asks for client certificates only with NIO listeners, its default. So this test
 * tries every port and path without one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnusualStoreSuite {
  private static final String SETTINGS =
      """
      cluster: unusual
      currency: EUR
      zone: Europe/Berlin
      cache: {size: 9}
      security: {certificates: 'DIRECTORY'}
      nodes:
        - {name: stock, role: catalog,  id: 1, host: '::1',     port-offset: 1}
        - {name: log-1, role: order,    id: 1, host: localhost, port-offset: 2}
        - {name: log-2, role: order,    id: 2, host: '::',      port-offset: 4}
        - {name: log-3, role: order,    id: 3, host: 127.0.0.1, port-offset: 5}
        - {name: web,   role: frontend, id: 1, host: 0.0.0.0,   port-offset: 3}
      """;

  private static final String FRONT_END = "web";

  /** The paths of a front end that clients with the role read may not read. */
  private static final Set<String> ONLY_OPERATORS =
      Set.of("/status", "/product-changes", "/pools/1/call-off");

  private static final Pattern ROUTE =
      Pattern.compile("toystore_http_responses_total\\{method=\"(\\w+)\",route=\"([^\"]+)\"");

  private final TestStore place = TestStore.prepare();
  private final Path data = place.data().resolve("\u00fc;\u732b: %41#b");
  private final CertificateFiles files =
      new CertificateFiles(place.data().toAbsolutePath().resolve("certificates"));
  private final ToyctlProcess toyctl =
      new ToyctlProcess(Map.of("LC_ALL", "C"), "--data", data.toString(), "--timeout", "30");

  @BeforeAll
  void start() throws IOException {
    assumeThat(NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")))
        .as("the network interface of ::1")
        .isNotNull();
    String settings =
        Files.writeString(
                Files.createDirectories(place.data()).resolve("my settings.yaml"),
                SETTINGS.replace("DIRECTORY", files.directory().toString()))
            .toString();
    String portBase = Integer.toString(place.portBase());
    toyctl.run("certs", "init", "--config", settings).succeeded();
    // The Java client checks the address in the certificate.
    toyctl.run("certs", "issue", FRONT_END, "--host=127.0.0.1", "--config", settings).succeeded();
    // A new store on several hosts would first train the start-up caches, which other tests use.
    toyctl
        .run(
            "up",
            "--config",
            settings,
            "--port-base",
            portBase,
            "--wait-timeout=180",
            "--skip-cache")
        .succeeded();
  }

  @AfterAll
  void stop() {
    try (place) {
      toyctl.run("down", "--wipe").succeeded();
      assertThat(data).isEmptyDirectory();
    }
  }

  @Test
  @DisplayName("Commands without the settings file find the nodes and the files of the store")
  void plainCommandsFindTheStore() {
    toyctl.run("buy", "Tux", "1").succeeded();
    toyctl.run("restart", "log-2", "--wait-timeout=180").succeeded();
    toyctl.run("verify").succeeded();
    // On a busy machine, a TLS handshake can take so long that a node counts as unreachable.
    ToyctlProcess.Outcome status =
        await("a healthy store")
            .atMost(Duration.ofMinutes(2))
            .until(() -> toyctl.run("status", "-o", "json"), outcome -> outcome.exitCode() == 0);
    assertThat(status.json().get("nodes").findValuesAsString("node"))
        .containsExactlyInAnyOrder("stock", "log-1", "log-2", "log-3", "web");
    assertThat(status.json().get("warnings")).as("nodes with other settings").isEmpty();
    ToyctlProcess other =
        new ToyctlProcess(Map.of("TOYSTORE_CACHE_SIZE", "77"), "--data", data.toString());
    await("the settings of the restarted node")
        .untilAsserted(() ->
            assertThat(other.run("status").out())
                .containsPattern("cache.size is '9' on .*log-2.*'77'"));
  }

  @Test
  @DisplayName("A node reports the end of its certificate, as a metric and to toyctl")
  void expiryIsReported() throws IOException {
    CertificateSummary certificate = CertificateSummary.read(files.of("log-3"));
    SSLContext operator =
        ProcessCertificate.open(files, CertificateFiles.OPERATOR).context(_ -> true);
    int port = place.portBase() + 5 + TestStore.OBSERVE_OFFSET;

    assertThat(encrypted(operator, port, TlsProbe.request("GET", "/metrics")))
        .contains("toystore_certificate_expiry_seconds " + certificate.expiryMs() / 1e3);
    assertThat(encrypted(operator, port, TlsProbe.request("GET", "/settings")))
        .contains("\"expiry_ms\":" + certificate.expiryMs());
  }

  /** The ports on which the process of each node listens, as the kernel reports them. */
  private Map<String, List<Integer>> listeners() throws IOException {
    Map<String, List<Integer>> ports = new TreeMap<>();
    for (JsonNode node : toyctl.run("status", "-o", "json").json().get("nodes")) {
      ports.put(
          node.get("node").asString(), List.copyOf(ListeningPorts.of(node.get("pid").asLong())));
    }
    return ports;
  }

  @Test
  @DisplayName(
      "Without a certificate of the store, no listener answers, except the front end's API")
  void listenersRefuseStrangers() throws Exception {
    SSLContext nobody = TlsProbe.withoutCertificate(files);
    Path elsewhere = place.data().resolve("other store");
    CertificateFiles others = new CertificateFiles(elsewhere);
    CertificateAuthority authority = new CertificateAuthority(others, "unusual");
    authority.create();
    authority.issue(PeerRole.ORDER, "log-1", List.of("localhost"), Duration.ofDays(1));
    SSLContext stranger = TlsProbe.withForeignCertificate(files, others, "log-1");
    byte[] request = TlsProbe.request("GET", "/status");

    Map<String, List<Integer>> listeners = listeners();

    assertThat(listeners.values().stream().flatMap(List::stream)).hasSize(14);
    listeners.forEach((node, ports) -> {
      for (int port : ports) {
        String where = node + " port " + port;
        assertThat(plain(port, request)).as(where).doesNotContain("HTTP/1");
        assertThat(encrypted(stranger, port, request)).as(where).isEmpty();
        if (port == place.portBase() + 3) {
          assertThat(encrypted(nobody, port, request)).as(where).startsWith("HTTP/1.1 401 ");
        } else {
          assertThat(encrypted(nobody, port, request)).as(where).isEmpty();
        }
      }
    });
  }

  private static String plain(int port, byte[] request) {
    try {
      return TlsProbe.plain(port, request);
    } catch (IOException e) {
      throw new AssertionError("port " + port, e);
    }
  }

  private static String encrypted(SSLContext context, int port, byte[] request) {
    try {
      return TlsProbe.encrypted(context, port, request);
    } catch (IOException e) {
      throw new AssertionError("port " + port, e);
    }
  }

  /** A method and a path of the API listener of a node. */
  private record Route(String method, String path) {}

  /** The routes of a node's API listener. The metrics of the node count the requests of each. */
  private static List<Route> routes(SSLContext monitor, int apiPort) throws IOException {
    String metrics = TlsProbe.http(monitor, apiPort + TestStore.OBSERVE_OFFSET, "GET", "/metrics");
    return ROUTE
        .matcher(metrics)
        .results()
        .map(found -> new Route(found.group(1), found.group(2).replaceAll("\\{\\w+}|\\*", "1")))
        .distinct()
        .toList();
  }

  @Test
  @DisplayName("Every path refuses clients whose certificate or token does not permit it")
  void pathsRequirePermission() throws Exception {
    SSLContext monitor = TlsProbe.with(files, CertificateFiles.MONITOR);
    SSLContext nobody = TlsProbe.withoutCertificate(files);
    String reader = token("reader", "read");
    String buyer = token("buyer", "buy");
    String seller = token("seller", "sell");
    String doorkeeper = token("doorkeeper", "door");
    for (int offset : List.of(1, 2, 3, 4, 5)) {
      int port = place.portBase() + offset;
      List<Route> routes = routes(monitor, port);
      assertThat(routes).as("port " + port).hasSizeGreaterThan(5);
      for (Route route : routes) {
        assertThat(status(monitor, port, route)).as(route.toString()).isEqualTo(403);
        if (offset == 3) {
          assertThat(status(nobody, port, route)).as(route.toString()).isEqualTo(401);
          assertThat(status(nobody, port, route, bearer("toystore_x"))).isEqualTo(401);
          boolean maySell = !ONLY_OPERATORS.contains(route.path());
          boolean atDoor = route.path().matches("/(admissions|tickets/1|door|lost-periods)");
          boolean mayBuy =
              maySell
                  && !atDoor
                  && !route
                      .path()
                      .matches(
                          ".*/(events|cancellations|exchanges|payouts|office(/qr)?|reports/.*)")
                  && !route.path().matches("/orders/1/tickets.*")
                  && !route.equals(new Route("GET", "/checkouts"));
          boolean mayRead =
              mayBuy && route.method().equals("GET") && !route.path().startsWith("/checkouts");
          assertThat(refused(status(nobody, port, route, bearer(seller))))
              .as(route + " with the role sell")
              .isEqualTo(!maySell);
          assertThat(refused(status(nobody, port, route, bearer(reader))))
              .as(route + " with the role read")
              .isEqualTo(!mayRead);
          assertThat(refused(status(nobody, port, route, bearer(buyer))))
              .as(route + " with the role buy")
              .isEqualTo(!mayBuy);
          assertThat(refused(status(nobody, port, route, bearer(doorkeeper))))
              .as(route + " with the role door")
              .isEqualTo(
                  !atDoor && !route.path().matches("/(products|pools|access|seller|page)(/1)?"));
        }
      }
    }
    assertThat(TlsProbe.http(nobody, place.portBase() + 3, "GET", "/office", bearer(buyer)))
        .contains("it needs the role sell");
    toyctl.run("token", "revoke", "reader").succeeded();
    Route products = new Route("GET", "/products");
    await().until(() -> status(nobody, place.portBase() + 3, products, bearer(reader)) == 401);
  }

  @Test
  @DisplayName("A browser signs in with a token of the role buy, shops, and opens the console")
  void browserSignsIn() throws Exception {
    String secret = token("visitor", "buy");
    int port = place.portBase() + 3;
    SSLContext nobody = TlsProbe.withoutCertificate(files);
    await().until(() -> status(nobody, port, new Route("GET", "/products"), bearer(secret)) == 200);

    // The browser does not know the store's authority.
    try (TestBrowser browser = TestBrowser.launch("--ignore-certificate-errors")) {
      Page page = browser.signIn("https://127.0.0.1:" + port + "/", secret);
      assertThat(page.title()).isEqualTo("Toy store");
      page.getByLabel("Buy Lego").click();
      assertThat(page.locator(".receipts")).containsText("placed by");
      assertThat(page.locator("[data-product=Lego]")).containsText("99 in stock, of 100");
      page.getByText("Console").click();
      assertThat(page.locator("h1")).hasText("People can buy");
      page.context().close();

      String withPassword = "https://me:" + secret + "@127.0.0.1:" + port + "/";
      page = browser.open(withPassword, TestBrowser.View.LIGHT);
      page.getByLabel("Buy Lego").click();
      assertThat(page.locator(".receipts")).containsText("placed by");
    }
  }

  /** JUnit runs these tests after the others, so they may archive orders. */
  @Nested
  class Office extends OfficeSuite {
    Office() {
      super(toyctl, files, "0.0.0.0", place.portBase() + 3);
    }
  }

  @Test
  @DisplayName("The Java client trusts the store's authority, and sends its token")
  void javaShopRuns(@TempDir Path classes) throws Exception {
    String secret = token("java-shop", "operate");
    int port = place.portBase() + 3;
    SSLContext nobody = TlsProbe.withoutCertificate(files);
    await().until(() -> status(nobody, port, new Route("GET", "/products"), bearer(secret)) == 200);

    JavaShopTest.assertShopRuns(
        classes,
        "https://127.0.0.1:" + port,
        files.directory().resolve("ca.pem").toString(),
        secret);
  }

  private String token(String name, String role) {
    return toyctl.run("token", "create", name, "--role", role).succeeded().out().strip();
  }

  private static String bearer(String secret) {
    return "Authorization: Bearer " + secret;
  }

  private static boolean refused(int status) {
    return status == 401 || status == 403;
  }

  private static int status(SSLContext context, int port, Route route, String... headers)
      throws IOException {
    if (route.path().startsWith("/streams")) {
      // A permitted stream has no end, so the test asks for a page of HTML, which is refused later.
      headers =
          Stream.concat(Stream.of(headers), Stream.of("Accept: text/html")).toArray(String[]::new);
    }
    String answer = TlsProbe.http(context, port, route.method(), route.path(), headers);
    assertThat(answer).as(route.toString()).startsWith("HTTP/1.1 ");
    return Integer.parseInt(answer.substring(9, 12));
  }

  @Test
  @DisplayName("Only nodes may send messages, and each message has a role that may send it")
  void onlyNodesMaySendMessages() throws Exception {
    byte[] message = MessageFrames.request("/purchases", new byte[0]);
    byte[] all =
        (new String(MessageFrames.preamble(), ISO_8859_1) + new String(message, ISO_8859_1))
            .getBytes(ISO_8859_1);
    int log = place.portBase() + 5;

    assertThat(TlsProbe.exchange(TlsProbe.with(files, CertificateFiles.OPERATOR), log, all))
        .isEmpty();
    assertThat(TlsProbe.exchange(TlsProbe.with(files, "stock"), log, all))
        .contains("a node with the role catalog may not send this");
    assertThat(TlsProbe.exchange(TlsProbe.with(files, FRONT_END), log, all))
        .contains("not a valid /purchases message");
  }
}
