package toystore.internal.call;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiPaths;
import toystore.internal.message.NodeReply;

/**
 * A {@link Call} with its request. Whoever sends it takes the address and the body from here, and
 * lets it read the reply.
 *
 * @param onlyIfCheap see {@link #ifCheap}
 */
public record CallRequest<Q, A>(Call<Q, A> call, Q value, boolean onlyIfCheap) {
  /** The parameter of a read that a replica answers only if it is cheap. */
  public static final String IF_CHEAP = "if_cheap";

  /** The status for such a read if it is not cheap. The error names its cost as "requested". */
  public static final int TOO_COSTLY = 413;

  /**
   * The same read, which a replica answers only if it is cheap. Otherwise the replica tells the
   * cost, and the front end asks again when it is the turn of this read.
   */
  public CallRequest<Q, A> ifCheap() {
    return new CallRequest<>(call, value, true);
  }

  /** The path and the query. */
  public String address() {
    String address =
        call.request() instanceof Parameters<Q> parameters
            ? parameters.address(call.path(), value)
            : call.path();
    return onlyIfCheap ? ApiPaths.withParameter(address, IF_CHEAP, "true") : address;
  }

  /** The body, or null if the request is in the address. */
  public byte @Nullable [] body() {
    return call.request() instanceof Encoding<Q> encoding ? encoding.write(value) : null;
  }

  /**
   * Returns the answer in the reply of a node.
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
   * Like {@link #answerIn}, for a call that a front end has made for a client.
   *
   * @throws ApiException the error for that client, if the reply is an error
   */
  public A answerForClient(NodeReply reply) throws IOException {
    try {
      return answerIn(reply);
    } catch (RefusedCallException e) {
      throw e.forClient();
    }
  }
}
