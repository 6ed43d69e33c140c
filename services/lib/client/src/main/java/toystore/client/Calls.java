package toystore.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.ApiJson;
import toystore.client.internal.HeaderText;
import toystore.client.internal.StoreResult;
import toystore.client.internal.TimeLimit;
import toystore.client.internal.Transport;
import toystore.client.internal.Transport.Decode;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.UnsendableTextException;

/**
 * Sends the client's requests, retries each until it is answered, and turns each failure into a
 * {@link StoreException}.
 *
 * @param timeLimit how long each request may take, with all its retries
 * @param waitForStart whether to retry if no front end accepts a connection, and to retry reads
 *     that get status 503
 * @param ofShop supplies the custom headers of the program that uses the client
 */
record Calls(
    Transport transport,
    Duration timeLimit,
    boolean waitForStart,
    Supplier<? extends Map<String, ? extends @Nullable String>> ofShop) {
  private static final Pattern NEXT = Pattern.compile("[?&]after=([^&>]+)");

  Calls(Transport transport, Duration timeLimit, boolean waitForStart) {
    this(transport, timeLimit, waitForStart, Map::<String, String>of);
  }

  Calls within(Duration limit) {
    return new Calls(transport, limit, waitForStart, ofShop);
  }

  Calls with(Supplier<? extends Map<String, ? extends @Nullable String>> headers) {
    return new Calls(transport, timeLimit, waitForStart, headers);
  }

  /**
   * Returns the additional headers of one request: the program's custom headers and the order's
   * proof.
   *
   * <p>Call this method once, before the first attempt, because it runs the program's supplier of
   * headers, which can throw. If it threw between two attempts, the program would get that
   * exception, and would not learn that the first attempt may have made a purchase.
   */
  Map<String, String> headers(@Nullable String proof) {
    return HeaderText.headers(ofShop.get(), proof);
  }

  <T> T get(String path, Decode<T> content) throws InterruptedException {
    return get(path, null, content);
  }

  <T> T get(String path, @Nullable String proof, Decode<T> content) throws InterruptedException {
    Map<String, String> headers = headers(proof);
    Transport.Attempt<T> read =
        limit ->
            transport.attempt(frontEnd -> http().get(frontEnd + path, headers, limit), content);
    return value(
        path,
        waitForStart
            ? transport.sendUntilAnswered(read, timeLimit, true)
            : transport.readWithFailover(read, timeLimit));
  }

  /** Reads all pages of a list. */
  <T> List<T> all(String path, Class<T> type) throws InterruptedException {
    return all(path, null, type);
  }

  <T> List<T> all(String path, @Nullable String proof, Class<T> type) throws InterruptedException {
    List<T> all = new ArrayList<>();
    String after = null;
    do {
      Page<T> page = get(query(path, "after", after), proof, page(type));
      all.addAll(page.items());
      after = page.next();
    } while (after != null);
    return all;
  }

  <T> List<T> report(String path, Class<T> type) throws InterruptedException {
    Map<String, String> headers = headers(null);
    TimeLimit end = TimeLimit.of(timeLimit);
    // A front end can need seconds to compute a report for the first time, and after a failover the
    // next front end would start from scratch. So each attempt gets all the time that is left,
    // instead of the usual limit per attempt.
    Transport.Send send = frontEnd -> http().getSlow(frontEnd + path, headers, end.forRequest());
    StoreResult<Page<T>> result =
        transport.sendUntilAnswered(
            limit -> transport.attempt(send, page(type)), timeLimit, waitForStart);
    if (result instanceof StoreResult.Refused<?> refused
        && (refused.error().has("first_day") || refused.error().has("last_day"))) {
      throw new ReportRangeException(path, refused);
    }
    return value(path, result).items();
  }

  /** Sends a write that is idempotent by itself, and so needs no idempotency key. */
  <T> T post(String path, Object body, Decode<T> content) throws InterruptedException {
    return value(path, repeated(attempt(path, body, null, null, content)));
  }

  /**
   * Sends a write with an idempotency key, so that it takes effect at most once despite retries.
   */
  <T> T write(String path, Object body, @Nullable String proof, String key, Decode<T> content)
      throws InterruptedException {
    HeaderText.requireKey(key);
    return value(path, repeated(attempt(path, body, proof, key, content)));
  }

  /**
   * Like {@link #write}, for a request that places orders. Throws an {@link
   * UndecidedPurchaseException} if the outcome is not known.
   */
  <T> T buy(String path, Object body, @Nullable String proof, String key, Decode<T> content)
      throws InterruptedException {
    HeaderText.requireKey(key);
    byte[] json = ApiJson.write(required(body));
    Map<String, String> headers = headers(proof);
    AtomicBoolean lost = new AtomicBoolean();
    StoreResult<T> result =
        repeated(limit -> {
          StoreResult<T> attempt =
              transport.attempt(
                  frontEnd -> http().buy(frontEnd + path, json, key, headers, limit), content);
          if (attempt instanceof StoreResult.Unanswered<T> unanswered && !unanswered.unsent()) {
            lost.set(true);
          }
          return attempt;
        });
    if (result instanceof StoreResult.Failed<T> failure) {
      Refusal refusal = failure.refusal();
      // A refusal is not final if an earlier attempt got no answer. That attempt may still be in
      // progress, and can succeed if stock becomes available in the meantime.
      boolean mayStillBuy =
          lost.get() && refusal != null && refusal.reason() != Refusal.Reason.WRONG_ORDER;
      if (mayStillBuy || !failure.judged()) {
        throw new UndecidedPurchaseException(path, key, failure);
      }
    }
    return value(path, result);
  }

  private <T> Transport.Attempt<T> attempt(
      String path, Object body, @Nullable String proof, @Nullable String key, Decode<T> content) {
    byte[] json = ApiJson.write(required(body));
    Map<String, String> headers = headers(proof);
    return limit ->
        transport.attempt(
            frontEnd -> http().post(frontEnd + path, json, key, headers, limit), content);
  }

  static <T> T required(@Nullable T body) {
    if (body == null) {
      throw new IllegalArgumentException("the content of a request must not be null");
    }
    return body;
  }

  private <T> StoreResult<T> repeated(Transport.Attempt<T> write) throws InterruptedException {
    return transport.sendUntilAnswered(write, timeLimit, waitForStart);
  }

  private static <T> T value(String path, StoreResult<T> result) {
    return switch (result) {
      case StoreResult.Answered<T>(T value) -> value;
      case StoreResult.Failed<T> failure -> throw new StoreException(path, failure);
    };
  }

  private ApiHttpClient http() {
    return transport.http();
  }

  /** Waits for the given time, and returns true. Returns false as soon as the client is closed. */
  boolean pause(Duration time) throws InterruptedException {
    return !http().isClosedWithin(time);
  }

  static <T> Decode<T> one(Class<T> type) {
    return response -> ApiJson.read(response.data(), type);
  }

  static <T> Decode<Page<T>> page(Class<T> type) {
    return response -> new Page<>(ApiJson.list(response.data(), type), next(response));
  }

  static @Nullable String next(ApiHttpClient.Response response) {
    Matcher next = NEXT.matcher(requireNonNullElse(response.header("Link"), ""));
    return next.find() ? URLDecoder.decode(next.group(1), UTF_8) : null;
  }

  /** Builds a map from alternating names and values, and omits the names whose value is null. */
  static Map<String, Object> given(@Nullable Object... pairs) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      Object value = pairs[i + 1];
      if (value != null) {
        fields.put(String.valueOf(pairs[i]), value);
      }
    }
    return fields;
  }

  /**
   * Appends query parameters to a path, which may already have a query. The parameters are
   * alternating names and values, as for {@link #given}.
   */
  static String query(String path, @Nullable Object... pairs) {
    var query = new StringJoiner("&", path + (path.contains("?") ? "&" : "?"), "");
    given(pairs).forEach((name, value) -> query.add(name + "=" + encode(value.toString())));
    return query.setEmptyValue(path).toString();
  }

  /**
   * Returns the path of one item of a collection. Rejects an empty segment, because the result
   * would be the path of the whole collection.
   */
  static String below(String list, String segment, String what) {
    if (segment.isEmpty()) {
      throw new UnsendableTextException(what + " must not be empty");
    }
    return list + "/" + encode(segment);
  }

  private static String encode(String text) {
    if (!UTF_8.newEncoder().canEncode(text)) {
      throw new UnsendableTextException(
          "a name, id, customer or reference must not contain half of a surrogate pair; cut texts only between whole characters");
    }
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
