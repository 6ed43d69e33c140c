package toystore.tests.system.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.internal.codec.Json;

/** The front end of one host, as a program with a token and plain HTTP sees it. */
record HostFrontEnd(HttpClient http, String url, Map<String, String> headers) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** One request, which keeps its key when it is repeated. In the body, ' stands for a quote. */
  record Call(String path, @Nullable String body, String key) {
    static Call get(String path) {
      return new Call(path, null, "");
    }

    static Call post(String path, String body) {
      return new Call(path, body, UUID.randomUUID().toString());
    }

    Call withNewKey() {
      return new Call(path, body, UUID.randomUUID().toString());
    }
  }

  /** An HTTP client that trusts only this authority. */
  static HttpClient trusting(Path authority) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(authority)) {
      trusted.setCertificateEntry(
          "store", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
  }

  HostFrontEnd withToken(String secret) {
    return withHeader("Authorization", "Bearer " + secret);
  }

  HostFrontEnd withHeader(String name, String value) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(name, value);
    return new HostFrontEnd(http, url, all);
  }

  private HttpResponse<byte[]> send(Call call) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + call.path())).timeout(TIMEOUT);
    headers.forEach(request::header);
    String body = call.body();
    if (body != null) {
      request
          .headers("Content-Type", "application/json", "Idempotency-Key", call.key())
          .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    }
    return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  /**
   * Returns the body of an answer with this status. Repeats the request after status 503, and if a
   * restart has closed its connection.
   */
  JsonNode expect(int status, Call call) throws IOException {
    HttpResponse<byte[]> response =
        await(call.toString())
            .pollDelay(Duration.ZERO)
            .pollInSameThread()
            .ignoreExceptionsInstanceOf(IOException.class)
            .until(() -> send(call), answer -> answer.statusCode() != 503);
    JsonNode body = Json.tree(response.body());
    assertThat(response.statusCode()).as("%s at %s: %s", call, url, body).isEqualTo(status);
    return body;
  }

  JsonNode data(Call call) throws IOException {
    return expect(200, call).required("data");
  }

  JsonNode get(String path) throws IOException {
    return data(Call.get(path));
  }

  /** Like {@link #get}, but never repeats the request. */
  JsonNode getAtOnce(String path) throws IOException, InterruptedException {
    HttpResponse<byte[]> response = send(Call.get(path));
    JsonNode body = Json.tree(response.body());
    assertThat(response.statusCode()).as("%s at %s: %s", path, url, body).isEqualTo(200);
    return body.required("data");
  }

  /** The reason for which the request gets status 409. */
  String refusal(Call call) throws IOException {
    return expect(409, call).at("/error/reason").asString();
  }

  /** Every way to read a product must show this quantity at once. */
  void assertLeft(String name, int quantity) throws IOException {
    for (String view : List.of("", "?view=full")) {
      assertThat(get("/products/" + name + view).get("quantity").asInt())
          .as("%s%s", name, view)
          .isEqualTo(quantity);
      assertThat(get("/products" + view))
          .filteredOn(product -> product.get("name").asString().equals(name))
          .map(product -> product.get("quantity").asInt())
          .as("%s in the list%s", name, view)
          .containsExactly(quantity);
    }
  }

  void awaitState(JsonNode checkout, String state) {
    String path = "/checkouts/" + checkout.required("id").asString();
    await(path + " is " + state)
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(() -> get(path).get("state").asString(), state::equals);
  }
}
