package toystore.internal.call;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.NodeReply;

/**
 * A {@link Call} together with one request. It gives the sender the address and the body to send,
 * and it decodes the reply.
 *
 * @param onlyIfCheap see {@link #ifCheap}
 */
public record CallRequest<Q, A>(Call<Q, A> call, Q value, boolean onlyIfCheap) {
  /** The query parameter that asks a replica to answer a read only if the read is cheap. */
  public static final String IF_CHEAP = "if_cheap";

  /**
   * The HTTP status with which a replica refuses a read that has the parameter {@link #IF_CHEAP}
   * but is too expensive. The field "requested" of the error contains the cost of the read in
   * bytes.
   */
  public static final int TOO_COSTLY = 413;

  /**
   * Returns a copy of this read that a replica answers only if it is cheap. Otherwise the replica
   * replies with the cost. The front end then queues the read with the other expensive reads, and
   * sends it again later.
   */
  public CallRequest<Q, A> ifCheap() {
    return new CallRequest<>(call, value, true);
  }

  /** Returns the path and the query of the URL. */
  public String address() {
    String address =
        call.request() instanceof Parameters<Q> parameters
            ? parameters.address(call.path(), value)
            : call.path();
    return onlyIfCheap ? ApiPaths.withParameter(address, IF_CHEAP, "true") : address;
  }

  /** Returns the body to send, or null if the request is sent in the URL. */
  public byte @Nullable [] body() {
    return call.request() instanceof Encoding<Q> encoding ? encoding.write(value) : null;
  }

  /**
   * Decodes the answer from the reply of a node.
   *
   * @throws RefusedCallException if the reply is an error
   * @throws IOException if the reply is not an answer to this call
   */
  public A answerIn(NodeReply reply) throws IOException {
    if (!reply.ok()) {
      throw RefusedCallException.of(reply, call.transport());
    }
    return call.answer().read(reply.body());
  }

  /**
   * Decodes the answer like {@link #answerIn}, for a call that a front end has made on behalf of a
   * client.
   *
   * @throws ApiException if the reply is an error. The front end sends this exception to the client
   */
  public A answerForClient(NodeReply reply) throws IOException {
    try {
      return answerIn(reply);
    } catch (RefusedCallException e) {
      throw e.forClient();
    }
  }
}
