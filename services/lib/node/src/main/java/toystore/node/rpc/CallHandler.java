package toystore.node.rpc;

import toystore.internal.call.Call;

/** Answers one {@link Call}. An exception becomes a reply with an error status. */
@FunctionalInterface
public interface CallHandler<Q, A> {
  A answer(Q request, CallContext context) throws Exception;

  /** A handler that needs only the request. */
  @FunctionalInterface
  interface Plain<Q, A> {
    A answer(Q request) throws Exception;
  }
}
