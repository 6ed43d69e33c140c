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
 * <p>Each call must be safe to repeat, because a node may have executed a call whose answer was
 * lost. During an upgrade, nodes of the previous release must still understand the path and the
 * encoding of the call.
 *
 * @param <Q> the type of the request
 * @param <A> the type of the answer
 * @param path the path of the call. It can have {@linkplain Parameters parameters}, as in {@code
 *     /log/{number}}. A fixed query, as in {@code /log?view=stored}, distinguishes this call from
 *     another call with the same path
 * @param callers the roles whose certificates may make this call
 */
public record Call<Q, A>(
    Transport transport,
    String path,
    RequestForm<Q> request,
    Encoding<A> answer,
    Set<PeerRole> callers,
    Set<Option> options) {

  /** The protocol by which a call is sent. */
  public enum Transport {
    /** A {@linkplain MessageFrames message}, which costs a node much less than HTTP does. */
    MESSAGE,
    GET,
    POST
  }

  public enum Option {
    /**
     * Only the leader of the group answers. Any other member replies with status 421 and the name
     * of the leader.
     */
    LEADER_ONLY,
    /**
     * The call is a read, and a front end can send many requests for it in one message ({@link
     * #batch}).
     */
    BATCHED,
    /** The node answers at its observe port, where it also serves its metrics and its health. */
    OBSERVE_PORT
  }

  /** The form in which a request is sent: as the body of the call, or as parameters in its URL. */
  public sealed interface RequestForm<Q> permits Encoding, Parameters {}

  /** The empty request, for a call that needs no input. */
  public record Nothing() {}

  public static final Nothing NOTHING = new Nothing();

  /**
   * Declares a call that is sent as a CBOR message. Only nodes with the role {@code caller} may
   * make it.
   */
  public static <Q, A> Call<Q, A> message(
      String path, Class<Q> request, Class<A> answer, PeerRole caller, Option... options) {
    return new Call<>(
        Transport.MESSAGE, path, cbor(request), cbor(answer), Set.of(caller), Set.of(options));
  }

  /** Declares a read over HTTP, which all nodes and operators may make. */
  public static <Q extends Record, A> Call<Q, A> get(
      String path, Class<Q> request, Encoding<A> answer, Option... options) {
    Set<PeerRole> callers = Set.of(CATALOG, ORDER, FRONTEND, OPERATOR);
    return new Call<>(
        Transport.GET, path, new Parameters<>(request), answer, callers, Set.of(options));
  }

  public static <A> Call<Nothing, A> get(String path, Encoding<A> answer, Option... options) {
    return get(path, Nothing.class, answer, options);
  }

  /** Declares a change over HTTP, which only operators may make. The request is sent in the URL. */
  public static <Q extends Record, A> Call<Q, A> post(
      String path, Class<Q> request, Encoding<A> answer, Option... options) {
    return post(path, new Parameters<>(request), answer, options);
  }

  public static <Q, A> Call<Q, A> post(
      String path, RequestForm<Q> request, Encoding<A> answer, Option... options) {
    return new Call<>(Transport.POST, path, request, answer, Set.of(OPERATOR), Set.of(options));
  }

  /**
   * Returns a copy of this call that only the given roles may make. A GET is an exception: every
   * node may make it, whatever its role. So for a GET, it matters only whether the roles include
   * {@code OPERATOR}.
   */
  public Call<Q, A> onlyFor(PeerRole... roles) {
    return new Call<>(transport, path, request, answer, Set.of(roles), options);
  }

  /** Returns a copy of this call with another path. */
  public Call<Q, A> at(String otherPath) {
    return new Call<>(transport, otherPath, request, answer, callers, options);
  }

  public boolean has(Option option) {
    return options.contains(option);
  }

  /** Combines this call with one request, ready to be sent. */
  public CallRequest<Q, A> with(Q value) {
    return new CallRequest<>(this, value, false);
  }

  /**
   * Returns the batch version of this read: a call that carries several requests in one message.
   * The node answers each request as if it had been sent alone with {@link CallRequest#ifCheap}, so
   * it refuses expensive reads. If the replies do not all fit into one message, the node sends only
   * the first replies.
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
