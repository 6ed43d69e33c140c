package toystore.internal.call;

import static toystore.db.log.tls.PeerRole.CATALOG;
import static toystore.db.log.tls.PeerRole.FRONTEND;
import static toystore.db.log.tls.PeerRole.OPERATOR;
import static toystore.db.log.tls.PeerRole.ORDER;
import static toystore.internal.call.Encoding.cbor;

import java.util.List;
import java.util.Set;
import toystore.db.log.tls.PeerRole;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;

/**
 * The declaration of a call that a node answers, for other nodes or for toyctl. The side that makes
 * the call and the side that serves it both compile against this one object:
 *
 * <pre>{@code
 * Call<OrderNumber, OrderHistory> HISTORY =
 *     Call.get("/log/{number}", OrderNumber.class, json(OrderHistory.class));
 *
 * routes.serve(HISTORY, order -> histories.read(order.number()));
 * OrderHistory history = caller.ask(url, HISTORY.with(new OrderNumber(7)), timeout);
 * }</pre>
 *
 * <p>Each call must be safe to repeat, because a node may have executed one whose answer was lost.
 * Running nodes of the release before must understand its path and its bytes.
 *
 * @param <Q> the request
 * @param <A> the answer
 * @param path can have {@linkplain Parameters parameters}, as in {@code /log/{number}}. A fixed
 *     query, as in {@code /log?view=stored}, tells this call from another one with the same path
 * @param callers the roles whose certificates may make this call
 */
public record Call<Q, A>(
    Transport transport,
    String path,
    RequestForm<Q> request,
    Encoding<A> answer,
    Set<PeerRole> callers,
    Set<Option> options) {

  /** How a call travels. */
  public enum Transport {
    /** A {@linkplain MessageFrames message}, which costs a node much less than HTTP does. */
    MESSAGE,
    GET,
    POST
  }

  public enum Option {
    /** Only the leader of the group answers. Another member names the leader, with status 421. */
    LEADER_ONLY,
    /** A front end can send many of these reads in one message ({@link #batch}). */
    BATCHED,
    /** The node answers at its observe port. */
    OBSERVE_PORT
  }

  /** Whether the request is the body of a call, or the parameters of its address. */
  public sealed interface RequestForm<Q> permits Encoding, Parameters {}

  /** The request of a call that needs none. */
  public record Nothing() {}

  public static final Nothing NOTHING = new Nothing();

  /** A message in CBOR, which only nodes with one role may send. */
  public static <Q, A> Call<Q, A> message(
      String path, Class<Q> request, Class<A> answer, PeerRole caller, Option... options) {
    return new Call<>(
        Transport.MESSAGE, path, cbor(request), cbor(answer), Set.of(caller), Set.of(options));
  }

  /** A read over HTTP, which nodes and operators may make. */
  public static <Q extends Record, A> Call<Q, A> get(
      String path, Class<Q> request, Encoding<A> answer, Option... options) {
    Set<PeerRole> callers = Set.of(CATALOG, ORDER, FRONTEND, OPERATOR);
    return new Call<>(
        Transport.GET, path, new Parameters<>(request), answer, callers, Set.of(options));
  }

  public static <A> Call<Nothing, A> get(String path, Encoding<A> answer, Option... options) {
    return get(path, Nothing.class, answer, options);
  }

  /** A change over HTTP, which only operators may make. The request is in the address. */
  public static <Q extends Record, A> Call<Q, A> post(
      String path, Class<Q> request, Encoding<A> answer, Option... options) {
    return post(path, new Parameters<>(request), answer, options);
  }

  public static <Q, A> Call<Q, A> post(
      String path, RequestForm<Q> request, Encoding<A> answer, Option... options) {
    return new Call<>(Transport.POST, path, request, answer, Set.of(OPERATOR), Set.of(options));
  }

  /**
   * The same call for other roles. Any node may make a GET, so there this only decides whether
   * operators may make it.
   */
  public Call<Q, A> onlyFor(PeerRole... roles) {
    return new Call<>(transport, path, request, answer, Set.of(roles), options);
  }

  /** The same call at another path. */
  public Call<Q, A> at(String otherPath) {
    return new Call<>(transport, otherPath, request, answer, callers, options);
  }

  public boolean has(Option option) {
    return options.contains(option);
  }

  /** This call with one request, ready to be sent. */
  public CallRequest<Q, A> with(Q value) {
    return new CallRequest<>(this, value, false);
  }

  /**
   * The message that carries several requests of this read. The node replies to each as it would to
   * a single {@linkplain CallRequest#ifCheap cheap} one. If the replies do not fit into one
   * message, it replies only to the first requests.
   */
  public Call<List<Q>, List<NodeReply>> batch() {
    if (!has(Option.BATCHED) || !(request instanceof Parameters<Q>(Class<Q> type))) {
      throw new IllegalStateException(path + " is no batched read");
    }
    return new Call<>(
        Transport.MESSAGE,
        "/reads" + path,
        Encoding.records(type),
        Encoding.cbor(MessageFrames::responses, MessageFrames::decodeResponses),
        Set.of(FRONTEND),
        has(Option.LEADER_ONLY) ? Set.of(Option.LEADER_ONLY) : Set.of());
  }
}
