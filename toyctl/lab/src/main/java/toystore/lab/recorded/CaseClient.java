package toystore.lab.recorded;

import static java.util.Objects.requireNonNull;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import toystore.client.internal.ApiHttpClient;
import toystore.client.internal.Transport;
import toystore.internal.call.CallRequest;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.internal.time.Deadline;
import toystore.settings.Role;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;

/**
 * Sends the requests of a {@link RecordedCase}, either to the front end or directly to another
 * node.
 */
public final class CaseClient {
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  /** The HTTP status with which a node asks the client to repeat the request later. */
  private static final int SERVICE_UNAVAILABLE = 503;

  /** The HTTP status with which a replica says that it is not the leader. */
  private static final int MISDIRECTED = 421;

  private final ApiHttpClient http;
  private final StoreConfig config;

  public CaseClient(ApiHttpClient http, StoreConfig config) {
    this.http = http;
    this.config = config;
  }

  /** An HTTP response whose body is JSON. */
  record Answer(int status, JsonNode json) {
    String text(String pointer) {
      return json.at(pointer).asString();
    }
  }

  Node frontEnd() {
    return config.nodes(Role.FRONTEND).getFirst();
  }

  Node catalog() {
    return config.nodes(Role.CATALOG).getFirst();
  }

  List<Node> orderReplicas() {
    return config.nodes(Role.ORDER);
  }

  /**
   * Returns the order replica with the highest id. This replica is the leader while all replicas
   * are running.
   */
  Node preferredLeader() {
    return orderReplicas().getFirst();
  }

  /**
   * Sends a GET request to a node. Retries while the node answers with status 503, for at most
   * {@link #TIMEOUT}.
   */
  Answer get(Node node, String path) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(TIMEOUT);
    while (true) {
      ApiHttpClient.Response response = http.get(config.url(node) + path, deadline.timeLimit());
      if (response.status() != SERVICE_UNAVAILABLE || deadline.passed()) {
        return answer(response);
      }
      deadline.pause(RETRY_PAUSE);
    }
  }

  /**
   * Repeats a check until it passes, for at most {@link #TIMEOUT}. On a busy machine, an unplanned
   * election can change the leader and the store's health status for some seconds.
   */
  void eventually(RecordedCase.Check check) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(TIMEOUT);
    while (true) {
      try {
        check.run(this);
        return;
      } catch (CaseFailedException e) {
        if (deadline.passed()) {
          throw e;
        }
      }
      deadline.pause(RETRY_PAUSE);
    }
  }

  Answer health(Node node) throws IOException, InterruptedException {
    return answer(http.get(config.observeUrl(node) + ApiPaths.HEALTH, TIMEOUT));
  }

  Answer product(String name) throws IOException, InterruptedException {
    return get(frontEnd(), ApiPaths.product(name));
  }

  long quantity(String name) throws IOException, InterruptedException {
    return product(name).json().at("/data/quantity").asLong();
  }

  /**
   * Sends a purchase to the front end.
   *
   * @param path the URL path for purchases. It is a parameter because one test case also tries the
   *     path with a trailing slash
   */
  Answer buy(String path, String name, long quantity) throws IOException, InterruptedException {
    return answer(
        http.post(
            config.url(frontEnd()) + path, Transport.purchaseBody(name, quantity), null, TIMEOUT));
  }

  /** Buys a product at the front end, and returns the order number. */
  long buy(String name, int quantity) throws IOException, InterruptedException {
    Answer answer = buy(ApiPaths.ORDERS, name, quantity);
    CaseFailedException.expect("the status of a purchase", answer.status(), 200);
    return answer.json().at("/data/order_number").asLong();
  }

  private static Answer answer(ApiHttpClient.Response response) throws IOException {
    return new Answer(response.status(), Json.tree(response.body()));
  }

  /**
   * Sends an internal message to a node, as another node of the store would, and returns the
   * answer. Retries while the node answers that it is not the leader or is temporarily unavailable,
   * for at most {@link #TIMEOUT}.
   */
  public <A> A call(Node node, CallRequest<?, A> message) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(TIMEOUT);
    NodeReply reply = send(node, message);
    while ((reply.status() == MISDIRECTED || reply.status() == SERVICE_UNAVAILABLE)
        && !deadline.passed()) {
      deadline.pause(RETRY_PAUSE);
      reply = send(node, message);
    }
    CaseFailedException.expect(
        "the status of " + node.name() + message.address(), reply.status(), 200);
    return message.answerIn(reply);
  }

  /** Opens a new connection to a node, sends one message, and returns the reply. */
  private NodeReply send(Node node, CallRequest<?, ?> message) throws IOException {
    try (Socket socket = new Socket()) {
      int millis = (int) TIMEOUT.toMillis();
      socket.connect(new InetSocketAddress(node.host(), config.httpPort(node)), millis);
      socket.setSoTimeout(millis);
      socket.getOutputStream().write(MessageFrames.preamble());
      socket
          .getOutputStream()
          .write(MessageFrames.request(message.address(), requireNonNull(message.body())));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte[] frame = in.readNBytes(MessageFrames.length(in.readNBytes(MessageFrames.LENGTH)));
      return MessageFrames.decodeResponse(ByteBuffer.wrap(frame));
    }
  }
}
