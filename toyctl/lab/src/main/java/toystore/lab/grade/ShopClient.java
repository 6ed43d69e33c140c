package toystore.lab.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import toystore.internal.codec.Json;
import toystore.lab.grade.judge.Dialects;
import toystore.lab.grade.judge.ShopReply;
import toystore.lab.grade.judge.ShopRequest;
import toystore.lab.grade.judge.StageEvent;
import toystore.lab.grade.judge.StageEvent.Call;
import toystore.lab.grade.judge.StageEvent.Expected;
import toystore.lab.grade.judge.StageHistory;
import toystore.lab.grade.nodes.LoopbackPort;
import toystore.lab.grade.nodes.StoreFile;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.TextTable;

/**
 * Sends the requests of one grading stage to the store, without retries, and records all requests,
 * answers and other events of the stage. Thread-safe.
 */
final class ShopClient {
  private static final int SHOWN_CHARACTERS = 200;

  private final StoreFile file;
  private final GradedStoreTraits traits;
  private final Dialects dialects;
  private final Duration waitLimit;
  private final long origin = System.nanoTime();
  private final Queue<StageEvent> events = new ConcurrentLinkedQueue<>();

  ShopClient(StoreFile file, GradedStoreTraits traits, Dialects dialects, Duration waitLimit) {
    this.file = file;
    this.traits = traits;
    this.dialects = dialects;
    this.waitLimit = waitLimit;
  }

  long now() {
    return System.nanoTime() - origin;
  }

  void add(StageEvent event) {
    events.add(event);
  }

  StageHistory history() {
    return new StageHistory(List.copyOf(events));
  }

  Call ask(ShopRequest request, Expected expected) throws InterruptedException {
    return ask(request, expected, waitLimit);
  }

  Call ask(ShopRequest request, Expected expected, Duration limit) throws InterruptedException {
    String line = requestLine(request);
    String body = request instanceof ShopRequest.Buy buy ? body(buy) : "";
    long begin = now();
    ShopReply reply;
    String received;
    try {
      PlainHttp.Answer answer =
          PlainHttp.send(LoopbackPort.ofFrontEnd(file), http(line, body), limit);
      reply = dialects.read(request, answer.status(), answer.body());
      received = answer.status() + " " + answer.body();
      if (answer.endsWithClose()) {
        traits.notes.add("An answer has no length, and ends with its connection.");
      }
      if (expected == Expected.REFUSAL && answer.status() >= 500) {
        traits.notes.add("A refusal has the status of a server's error.");
      }
    } catch (SocketTimeoutException _) {
      reply = new ShopReply.Unanswered(true);
      received = "no answer";
    } catch (IOException e) {
      reply = new ShopReply.Unanswered(false);
      received = "no answer (" + ErrorText.reason(e) + ")";
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    long end = now();
    String what =
        shown(line + " " + body)
            + " -> "
            + shown(received)
            + " in "
            + (end - begin) / 1_000_000
            + " ms";
    Call call = new Call(begin, end, request, expected, reply, what);
    add(call);
    return call;
  }

  private String requestLine(ShopRequest request) {
    String base = file.url().getRawPath();
    return switch (request) {
      case ShopRequest.ReadProduct(String name) ->
          "GET " + base + file.routes().product().replace("{name}", encoded(name));
      case ShopRequest.Buy _ -> "POST " + base + file.routes().buy();
      case ShopRequest.ReadOrder(long number) ->
          "GET " + base + file.routes().order().replace("{number}", Long.toString(number));
    };
  }

  /**
   * Returns the body of a purchase request, as JSON or as a form. The JSON has a space after each
   * colon and comma, like the output of Python's {@code json.dumps}, because some stores parse it
   * with ad hoc string operations.
   */
  private String body(ShopRequest.Buy buy) {
    Map<String, Object> own = Map.of("{name}", buy.name(), "{quantity}", buy.quantity());
    StringJoiner form = new StringJoiner("&");
    StringJoiner json = new StringJoiner(", ", "{", "}");
    for (Map.Entry<String, String> field : file.purchase().entrySet()) {
      Object value = own.getOrDefault(field.getValue(), field.getValue());
      form.add(encoded(field.getKey()) + "=" + encoded(value.toString()));
      json.add(json(field.getKey()) + ": " + json(value));
    }
    return (traits.takesForms ? form : json).toString();
  }

  static String json(Object value) {
    return new String(Json.toJson(value), UTF_8);
  }

  private String http(String line, String body) {
    String type = traits.takesForms ? "application/x-www-form-urlencoded" : "application/json";
    return line
        + " HTTP/1.1\r\nHost: "
        + file.url().getRawAuthority()
        + "\r\nConnection: close\r\n"
        + (body.isEmpty()
            ? ""
            : "Content-Type: "
                + type
                + "\r\nContent-Length: "
                + body.getBytes(UTF_8).length
                + "\r\n")
        + "\r\n"
        + body;
  }

  private static String encoded(String name) {
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  private static String shown(String text) {
    String line = text.strip().replaceAll("\\s+", " ");
    return TextTable.printable(
        line.length() > SHOWN_CHARACTERS ? line.substring(0, SHOWN_CHARACTERS) + "..." : line);
  }
}
