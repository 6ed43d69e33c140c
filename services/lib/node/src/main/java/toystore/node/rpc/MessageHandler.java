package toystore.node.rpc;

/**
 * Answers the messages that other nodes send to one path. An exception becomes a response with an
 * error status, as for HTTP requests.
 *
 * @param <T> the type of the messages
 */
@FunctionalInterface
public interface MessageHandler<T> {
  /** Returns the body of the response to a message. */
  Object answer(T message) throws Exception;
}
