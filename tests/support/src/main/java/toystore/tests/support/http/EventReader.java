package toystore.tests.support.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A client of one stream of server-sent events. A read waits until an event arrives, so a test
 * needs a time limit of its own.
 */
public final class EventReader implements AutoCloseable {
  /**
   * An event.
   *
   * @param id the id, or an empty text if the event has none
   */
  public record Event(String id, String name, String data) {}

  private final HttpResponse<InputStream> response;
  private final BufferedReader lines;

  /**
   * Opens a stream.
   *
   * @param headers alternating names and values
   */
  public EventReader(HttpClient client, String url, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    if (headers.length > 0) {
      request.headers(headers);
    }
    // Limits only the wait for the response headers, by putting the timeout on the future. A
    // timeout set with HttpRequest.Builder.timeout would cut off the event stream, because since
    // JDK 26 that timeout also covers reading the response body.
    try {
      this.response =
          client
              .sendAsync(request.build(), HttpResponse.BodyHandlers.ofInputStream())
              .get(60, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    }
    this.lines = new BufferedReader(new InputStreamReader(response.body(), UTF_8));
  }

  public HttpResponse<InputStream> response() {
    return response;
  }

  /** Waits for the next event; null means that the server has ended the stream. */
  public @Nullable Event next() throws IOException {
    String id = "";
    String name = "";
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.startsWith("id: ")) {
        id = line.substring(4);
      } else if (line.startsWith("event: ")) {
        name = line.substring(7);
      } else if (line.startsWith("data: ")) {
        return new Event(id, name, line.substring(6));
      }
    }
    return null;
  }

  /** Waits for the next event with this name, and returns its data. */
  public String next(String name) throws IOException {
    for (Event event = next(); event != null; event = next()) {
      if (event.name().equals(name)) {
        return event.data();
      }
    }
    throw new IOException("the stream has ended without the event " + name);
  }

  @Override
  public void close() throws IOException {
    response.body().close();
  }
}
