package toystore.tests.system.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates requests from the grammars of RFC 9112 and RFC 9110. One in two requests breaks a rule,
 * and every server must refuse it.
 */
final class RequestGrammar {
  /**
   * A generated request.
   *
   * @param bytes the request, as characters of ISO 8859-1
   * @param valid whether the request follows the grammars
   * @param staysOpen whether the connection stays open after the response
   */
  record Request(String bytes, boolean valid, boolean staysOpen) {}

  /** A purchase of one Tux. */
  static final String PURCHASE = "{\"name\":\"Tux\",\"quantity\":1}";

  /** A body that looks like a purchase. A faulty server runs it as a second request. */
  private static final String HIDDEN_PURCHASE =
      "POST /orders HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
          + PURCHASE.length()
          + "\r\n\r\n"
          + PURCHASE;

  private static final String TOKEN = "!#$%&'*+-.^_`|~09azAZ";
  private static final String PATH = "-._~!$&'()*+,;=:@09azAZ";

  private final Random random;

  RequestGrammar(Random random) {
    this.random = random;
  }

  Request next() {
    boolean purchase = random.nextInt(4) == 0;
    String method = purchase ? "POST" : pick("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS");
    String target = purchase ? "/orders" : target();
    String version = pick("HTTP/1.1", "HTTP/1.1", "HTTP/1.0", "HTTP/1.7");
    boolean closes = random.nextInt(4) == 0;
    boolean chunked = !version.equals("HTTP/1.0") && random.nextBoolean();
    String content = purchase ? PURCHASE : pick("", HIDDEN_PURCHASE, text(TOKEN, 9_000));

    List<String> fields = new ArrayList<>(several(this::field));
    fields.add("hOST:" + pick("", "localhost", " 127.0.0.1:80", "\t[::1] ", "LocalHost:"));
    fields.add("Content-Type: application/json" + pick("", "; charset=utf-8"));
    fields.add(chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + content.length());
    if (closes) {
      fields.add("Connection: " + pick("close", "Close", "a, ,close", "keep-alive, close"));
    }
    String body = chunked ? chunks(content) : content;
    if (random.nextBoolean()) {
      return new Request(broken(method, target, version, fields) + body, false, false);
    }
    return new Request(
        pick("", "\r\n") + head(method, target, version, fields) + body,
        true,
        !closes && !version.equals("HTTP/1.0"));
  }

  private static String head(String method, String target, String version, List<String> fields) {
    return method
        + " "
        + target
        + " "
        + version
        + "\r\n"
        + fields.stream().map(field -> field + "\r\n").collect(Collectors.joining())
        + "\r\n";
  }

  private String target() {
    String path =
        random.nextBoolean()
            ? pick("/orders", "/products", "/products/Tux", "/status", "/health", "/log", "/fence")
            : "/" + String.join("/", several(() -> text(PATH, 8) + encoded()));
    return pick("", "http://a:80")
        + pick(path, path, path, "/admissions", "/tickets/" + text(PATH, 30) + encoded())
        + pick("", "?", "?limit=2&after=1", "?" + text(PATH + "/?", 9) + encoded());
  }

  private String field() {
    return pick(
        "x-" + text(TOKEN, 9) + ":" + text(TOKEN + " \t\"(),/:;<=>?@[]{}\u00e4\u00ff", 60),
        "Accept: text/html;q=0.5, */*",
        "Expect: " + pick("100-continue", "x"),
        "Range: bytes=0-1",
        "If-None-Match: " + pick("*", "W/\"1\", \"2\""),
        "If-Match: " + pick("*", "\"1\""),
        "Upgrade: h2c",
        "TE: trailers");
  }

  private String chunks(String content) {
    StringBuilder chunks = new StringBuilder();
    for (int from = 0; from < content.length(); ) {
      int to = from + 1 + random.nextInt(content.length() - from);
      chunks
          .append(pick("", "000"))
          .append(Integer.toHexString(to - from))
          .append(pick("", ";a", ";a=b;c=\"d e\""))
          .append("\r\n")
          .append(content, from, to)
          .append("\r\n");
      from = to;
    }
    return chunks + pick("0", "00;a") + "\r\n" + pick("", "A: b\r\nHost: c\r\n") + "\r\n";
  }

  /** Returns the head of a request with one mistake. */
  private String broken(String method, String target, String version, List<String> fields) {
    return switch (random.nextInt(5)) {
      case 0 -> {
        String wrong = pick("", " ", "\u0001", method.toLowerCase(Locale.ROOT), method + "(");
        yield head(wrong, target, version, fields);
      }
      case 1 -> {
        String end = pick(" ", " a", "#a", "%", "%4", "%gg", "%C0%AE", "\u00e4", "x".repeat(9_000));
        yield head(method, target + end, version, fields);
      }
      case 2 -> head(method, target, pick("", "HTTP/1", "http/1.1", "HTTP/2.0"), fields);
      case 3 -> head(method, target, version, fields).replaceFirst("\r\n", pick("\n", "\r"));
      default -> {
        fields.add(random.nextInt(fields.size()), brokenField());
        yield head(method, target, version, fields);
      }
    };
  }

  private String brokenField() {
    return pick(
        "a",
        ": a",
        "a : b",
        " a: b",
        "a: \u0000",
        "a: b\rc",
        "a: b\nc",
        "a: " + "x".repeat(40_000),
        "Host: y",
        "Content-Length: " + pick("", "-1", "+1", "1, 1", "0x1", "1 1", "a", "9".repeat(99)),
        "Transfer-Encoding: " + pick("", "gzip", "chunked, x", "identity"));
  }

  private String encoded() {
    return URLEncoder.encode(pick("", "\u0001", " /?#%", "\u00e4\u20ac", "\ud83d\udc27"), UTF_8)
        .replace("+", "%20");
  }

  private String text(String characters, int maxLength) {
    return random
        .ints(random.nextInt(maxLength + 1), 0, characters.length())
        .mapToObj(i -> characters.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  private List<String> several(Supplier<String> element) {
    return IntStream.range(0, random.nextInt(5)).mapToObj(i -> element.get()).toList();
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
