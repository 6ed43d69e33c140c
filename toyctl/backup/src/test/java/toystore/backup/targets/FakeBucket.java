package toystore.backup.targets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The little of S3 that backups need, in memory and on loopback, with faults on request. */
public final class FakeBucket implements AutoCloseable {
  public static final String ADDRESS = "s3://backups";

  /** Sees each request first, and returns whether it has dealt with it. */
  public interface Fault {
    boolean strikes(Request request) throws IOException, InterruptedException;
  }

  public final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();
  public volatile Fault fault = _ -> false;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  public FakeBucket(@Nullable SSLContext tls) throws IOException {
    var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
    server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
    if (server instanceof HttpsServer https) {
      https.setHttpsConfigurator(new HttpsConfigurator(tls));
    }
    server.setExecutor(threads);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Request request = new Request(exchange);
            if (!fault.strikes(request)) {
              request.serve();
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
    server.start();
  }

  /** Writes the file for the option {@code --credentials}. */
  public Path credentials(Path directory, String... more) throws IOException {
    return Files.writeString(
        directory.resolve("bucket.env"),
        "AWS_ACCESS_KEY_ID=a\nAWS_SECRET_ACCESS_KEY=b\nAWS_ENDPOINT_URL=%s://127.0.0.1:%d\n%s"
            .formatted(
                server instanceof HttpsServer ? "https" : "http",
                server.getAddress().getPort(),
                String.join("\n", more)));
  }

  /** One request. The ways to deal with it return true, for a {@link Fault}. */
  public final class Request {
    public final HttpExchange exchange;
    public final String key;

    private Request(HttpExchange exchange) {
      this.exchange = exchange;
      this.key = exchange.getRequestURI().getPath().replaceFirst("^/backups/?", "");
    }

    public boolean is(String method, String keyPattern) {
      return exchange.getRequestMethod().equals(method) && key.matches(keyPattern);
    }

    public boolean isConditional() {
      return exchange.getRequestHeaders().containsKey("If-None-Match");
    }

    public boolean refuse(int status, String code, String message) throws IOException {
      return answer(
          status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
    }

    /** Stores the upload, but does not answer. */
    public boolean store() throws IOException {
      objects.put(key, exchange.getRequestBody().readAllBytes());
      return true;
    }

    /** Neither reads nor writes until the bucket is closed. */
    public boolean stall() throws InterruptedException {
      new CountDownLatch(1).await();
      return true;
    }

    private boolean answer(int status, String text) throws IOException {
      return answer(status, text.getBytes(UTF_8));
    }

    private boolean answer(int status, byte[] body) throws IOException {
      var _ = exchange.getRequestBody().readAllBytes();
      boolean empty = body.length == 0 || is("HEAD", ".*");
      exchange.getResponseHeaders().set("Last-Modified", "Tue, 01 Jan 2030 00:00:00 GMT");
      // On a connection that stays open, each answer would wait for a delayed acknowledgement.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(status, empty ? -1 : body.length);
      if (!empty) {
        exchange.getResponseBody().write(body);
      }
      return true;
    }

    private void serve() throws IOException {
      byte[] present = objects.get(key);
      var _ =
          switch (exchange.getRequestMethod()) {
            case "PUT" ->
                (isConditional() && present != null)
                    ? refuse(412, "PreconditionFailed", "")
                    : (store() && answer(200, ""));
            case "POST" -> {
              Pattern.compile("<Key>(.*?)</Key>")
                  .matcher(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                  .results()
                  .forEach(name -> objects.remove(name.group(1)));
              yield answer(200, "<DeleteResult/>");
            }
            case "DELETE" -> {
              objects.remove(key);
              yield answer(204, "");
            }
            default ->
                key.isEmpty()
                    ? answer(200, listing())
                    : present == null ? refuse(404, "NoSuchKey", "") : answer(200, present);
          };
    }

    private String listing() {
      Map<String, String> query = new HashMap<>();
      for (String pair : exchange.getRequestURI().getQuery().split("&", -1)) {
        query.put(pair.replaceFirst("=.*", ""), pair.replaceFirst("[^=]*=?", ""));
      }
      String prefix = query.getOrDefault("prefix", "");
      Set<String> rows = new TreeSet<>();
      for (String name : objects.keySet()) {
        int slash = query.containsKey("delimiter") ? name.indexOf('/', prefix.length()) : -1;
        if (name.startsWith(prefix)) {
          rows.add(
              slash < 0
                  ? "<Contents><Key>%s</Key><LastModified>%s</LastModified></Contents>"
                      .formatted(name, Instant.parse("2030-01-01T00:00:00Z"))
                  : "<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>"
                      .formatted(name.substring(0, slash + 1)));
        }
      }
      return "<ListBucketResult>" + String.join("", rows) + "</ListBucketResult>";
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
