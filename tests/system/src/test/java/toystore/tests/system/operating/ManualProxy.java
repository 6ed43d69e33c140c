package toystore.tests.system.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import toystore.tests.ports.TestPorts;
import toystore.tests.system.SourceTree;

/** Caddy or nginx with the configuration that the manual prints, at loopback addresses. */
final class ManualProxy implements AutoCloseable {
  static final String SITE = "store.example.com";

  private static final String NGINX_PAGE = "docs/operating/reverse-proxy.md";
  private static final Pattern CHANGED_LINE = Pattern.compile("(?m)^-(.*\n)((?:\\+.*\n)+)");

  /** Lets nginx run as any user, with all its files in one directory. */
  private static final String MAIN_FILE =
      """
      load_module /usr/lib/nginx/modules/ndk_http_module.so;
      load_module /usr/lib/nginx/modules/ngx_http_lua_module.so;
      daemon off; master_process off; pid nginx.pid; worker_rlimit_nofile 4000;
      events { worker_connections 4000; }
      http {
        access_log access.log; client_body_temp_path body; proxy_temp_path proxy;
        fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
        MANUAL
      }
      """;

  final int plainPort = TestPorts.next();

  /** Only nginx listens here. */
  final int encryptedPort = TestPorts.next();

  private final Path directory;
  private final Path certificates;
  private @Nullable Process process;

  ManualProxy(Path certificates) throws IOException {
    this.certificates = certificates;
    this.directory = Files.createTempDirectory(certificates.resolve(".."), "proxy");
  }

  static void assumeNginx() {
    assumeTrue(
        Files.exists(Path.of("/usr/lib/nginx/modules/ngx_http_lua_module.so")), "nginx with Lua");
  }

  private static String page(String name) throws IOException {
    return Files.readString(SourceTree.HOME.resolve(name));
  }

  private String writtenFile(String page, String path) throws IOException {
    return page(page)
        .split("cat > " + path + " <<'END'\n", 2)[1]
        .split("(?m)^END$", 2)[0]
        .replaceAll("/etc/\\w+/toystore-ca.pem", certificates + "/ca.pem");
  }

  void startCaddy(String program, String frontEnd) throws IOException {
    String configuration =
        writtenFile("docs/operating/one-server.md", "/etc/caddy/Caddyfile")
            .replaceFirst("\\{", "{\nadmin off\ndefault_bind 127.0.0.1")
            .replace(SITE, "http://127.0.0.1:" + plainPort)
            .replace("127.0.0.1:12503", URI.create(frontEnd).getAuthority());
    start(configuration, program, "run", "--adapter", "caddyfile", "--config");
  }

  /** With two front ends, all changes of the page apply, so the store is below its prefix. */
  void startNginx(String... frontEnds) throws IOException {
    assumeNginx();
    String site = writtenFile(NGINX_PAGE, "/etc/nginx/conf.d/toystore.conf");
    Matcher changes = CHANGED_LINE.matcher(frontEnds.length > 1 ? page(NGINX_PAGE) : "");
    while (changes.find()) {
      assertThat(site).containsOnlyOnce(changes.group(1));
      site = site.replace(changes.group(1), changes.group(2).replaceAll("(?m)^\\+", ""));
    }
    for (int i = 0; i < frontEnds.length; i++) {
      site =
          site.replaceAll(
              "\\d+\\.0\\.0\\." + (i + 1) + ":12503", URI.create(frontEnds[i]).getAuthority());
    }
    site =
        site.replace(
                "listen 443",
                "listen 127.0.0.1:" + plainPort + "; listen 127.0.0.1:" + encryptedPort)
            .replace("/etc/nginx/store.pem", certificates + "/frontend.pem")
            .replace("/var/log/nginx", directory.toString());
    start(
        MAIN_FILE.replace("MANUAL", site),
        "/usr/sbin/nginx",
        "-e",
        "stderr",
        "-p",
        directory.toString(),
        "-c");
  }

  /** The name of the configuration's file follows the command. */
  private void start(String configuration, String... command) throws IOException {
    assumeTrue(Files.isExecutable(Path.of(command[0])), command[0]);
    assertThat(configuration).doesNotContain("10.0.0.", "/etc/", "listen 443");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output.log").toFile());
    builder
        .command()
        .add(Files.writeString(directory.resolve("settings"), configuration).toString());
    builder.environment().clear();
    builder.environment().put("HOME", directory.toString());
    Process started = builder.start();
    process = started;
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .failFast(() -> assertThat(started.isAlive()).as(logs()).isTrue())
        .ignoreExceptions()
        .untilAsserted(() -> connect().close());
  }

  Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), plainPort);
  }

  String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, "*.log")) {
      for (Path log : logs) {
        text.append(Files.readString(log));
      }
    }
    return text.toString();
  }

  @Override
  public void close() {
    if (process != null) {
      var _ = process.destroyForcibly().onExit().join();
    }
  }
}
