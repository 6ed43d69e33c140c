package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import toystore.db.log.tls.CertificateFiles;
import toystore.internal.codec.Json;

/** The public API of a store with certificates, for clients that have tokens. */
public final class TokenApi implements AutoCloseable {
  private final ToyctlProcess toyctl;
  private final String url;
  private final HttpClient http;

  public TokenApi(ToyctlProcess toyctl, CertificateFiles files, String url)
      throws IOException, GeneralSecurityException {
    this.toyctl = toyctl;
    this.url = url;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(TlsProbe.withoutCertificate(files))
            .build();
  }

  /** Creates a token, and returns its secret once the front end accepts it. */
  public String token(String name, String role) {
    String secret = toyctl.run("token", "create", name, "--role", role).succeeded().out().strip();
    await().until(() -> send(request("/access", secret)).statusCode() == 200);
    return secret;
  }

  /** The data of the response, which must have status 200. */
  public JsonNode get(String secret, String path) throws IOException {
    return data(request(path, secret));
  }

  /** Like {@link #get}. */
  public JsonNode post(String secret, String path, Object body) throws IOException {
    return data(
        request(path, secret)
            .headers(
                "Content-Type", "application/json", "Idempotency-Key", UUID.randomUUID().toString())
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.toJson(body))));
  }

  /** The sum of a column of the report. */
  public BigDecimal reported(String secret, String column) throws IOException {
    return get(secret, "/reports/sales")
        .valueStream()
        .map(row -> row.get(column).decimalValue())
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private HttpRequest.Builder request(String path, String secret) {
    return HttpRequest.newBuilder(URI.create(url + path))
        .header("Authorization", "Bearer " + secret);
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Repeats a request while a busy machine makes the store answer with status 503. */
  private JsonNode data(HttpRequest.Builder request) throws IOException {
    HttpResponse<byte[]> answer =
        await()
            .pollDelay(Duration.ZERO)
            .until(() -> send(request), sent -> sent.statusCode() != 503);
    assertThat(answer.statusCode())
        .as(new String(answer.body(), StandardCharsets.UTF_8))
        .isEqualTo(200);
    return Json.tree(answer.body()).get("data");
  }

  @Override
  public void close() {
    http.close();
  }
}
