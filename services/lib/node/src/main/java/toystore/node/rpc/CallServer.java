package toystore.node.rpc;

import static toystore.internal.call.Call.Option.BATCHED;
import static toystore.internal.call.Call.Option.LEADER_ONLY;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import toystore.db.log.tls.PeerRole;
import toystore.internal.call.Call;
import toystore.internal.call.Encoding;
import toystore.internal.call.RefusedCallException;
import toystore.internal.codec.Json;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.internal.message.MessageFrames;
import toystore.internal.message.NodeReply;
import toystore.internal.stored.checkout.ByteBudget;
import toystore.node.failure.ErrorResponses;
import toystore.node.failure.MisdirectedException;

/**
 * Dispatches the {@link Call}s that a node receives to their handlers. If a call is declared as
 * {@code LEADER_ONLY}, a node answers it only while it leads.
 *
 * <p>A call travels in one of two ways: as a <em>message</em> in the binary protocol between nodes
 * ({@link MessageFrames}), or as an HTTP request, which {@code HttpCalls} passes to this class.
 * Some reads that travel over HTTP can also be sent in batches, with many reads in one message.
 */
public final class CallServer {
  /** Runs work only if this node is the leader of its Raft group. */
  public interface Leadership {
    /**
     * Does work that only the leader may do.
     *
     * @throws MisdirectedException if this member does not lead
     */
    <T> T ifLeading(Callable<T> work) throws Exception;
  }

  /** A call with the handler that answers it. */
  public record Served<Q, A>(Call<Q, A> call, CallHandler<Q, A> handler) {}

  private final Map<String, Served<?, ?>> messages = new ConcurrentHashMap<>();
  private volatile List<String> lost = List.of();
  private @Nullable StampGuard guard;
  private @Nullable Leadership leadership;

  /**
   * Enables two features that every member of a group needs: the check of the {@link CallStamp}
   * that limits when a message may take effect, and the calls that only a leader may answer.
   */
  public void serveAsMember(StampGuard stamps, Leadership member) {
    guard = stamps;
    leadership = member;
  }

  /**
   * Refuses all messages from the given nodes. These are the nodes that {@code toyctl recover} has
   * declared lost and excluded from the store.
   */
  public void refuse(List<String> lostNodes) {
    lost = List.copyOf(lostNodes);
  }

  /**
   * Drops all references to the parts of the node, so that they can be garbage-collected after the
   * node has stopped.
   */
  public void forgetHandlers() {
    messages.clear();
    guard = null;
    leadership = null;
  }

  boolean refuses(String node) {
    return lost.contains(node);
  }

  /**
   * Adds a call to the table in which this server looks up the handler for each incoming message.
   * The transport of the call decides what is added:
   *
   * <ul>
   *   <li>A call that travels as a message is added under its own path.
   *   <li>For an HTTP read that is declared as {@code BATCHED}, a handler for a whole batch is
   *       added. It runs the read's own handler for each request in the batch.
   *   <li>For any other HTTP call, nothing is added.
   * </ul>
   */
  public <Q, A> void add(Served<Q, A> served) {
    Call<Q, A> call = served.call();
    if (call.transport() == Call.Transport.MESSAGE) {
      messages.put(call.path(), served);
    } else if (call.has(BATCHED)) {
      add(new Served<>(call.batch(), (requests, _) -> replies(served, requests)));
    }
  }

  /** Executes a call, and returns the body of its answer. */
  public <Q, A> byte[] answer(Served<Q, A> served, Q request, CallContext context)
      throws Exception {
    Callable<A> work = () -> served.handler().answer(request, context);
    Leadership member = leadership;
    if (!served.call().has(LEADER_ONLY)) {
      return served.call().answer().write(work.call());
    }
    if (member == null) {
      throw ApiException.unavailable("this node is no member of a group");
    }
    return served.call().answer().write(member.ifLeading(work));
  }

  /**
   * Answers the reads of a batch in order, and stops when the replies together reach the size limit
   * of one message. The first read is always answered. The reads after the limit get no reply, so
   * the result can be shorter than the list of requests.
   */
  private static <Q, A> List<NodeReply> replies(Served<Q, A> served, List<Q> requests)
      throws Exception {
    CallContext context = CallContext.ofBatch();
    List<NodeReply> replies = new ArrayList<>(requests.size());
    int bytes = 0;
    for (int i = 0; i < requests.size() && bytes < ByteBudget.BYTES; i++) {
      try {
        byte[] body =
            served.call().answer().write(served.handler().answer(requests.get(i), context));
        if (body.length > ByteBudget.BYTES) {
          throw CallContext.tooCostly(body.length);
        }
        replies.add(new NodeReply(200, body, null));
      } catch (RuntimeException e) {
        replies.add(refusal(e, served.call().path()));
      }
      bytes += replies.getLast().body().length;
    }
    return replies;
  }

  /**
   * Returns the reply to a message. If the handler throws an exception, the reply has an error
   * status.
   *
   * @param sender the role of the sender, or null if the connection is not encrypted
   */
  NodeReply answer(MessageFrames.Request request, @Nullable PeerRole sender) {
    StampGuard stamps = guard;
    return stamps == null
        ? execute(request, sender)
        : stamps.answer(request, admitted -> execute(admitted, sender));
  }

  private NodeReply execute(MessageFrames.Request request, @Nullable PeerRole sender) {
    Served<?, ?> served = messages.get(request.path());
    if (served == null) {
      return refusal(new ApiProblem(404, "there is no handler for " + request.path()), null);
    }
    if (sender != null && !served.call().callers().contains(sender)) {
      return refusal(
          new ApiProblem(403, "a node with the role " + sender.word() + " may not send this"),
          null);
    }
    try {
      return new NodeReply(200, answerMessage(served, request.body()), null);
    } catch (Exception | Error e) {
      return refusal(e, request.path());
    }
  }

  private <Q> byte[] answerMessage(Served<Q, ?> served, byte[] body) throws Exception {
    Q request;
    try {
      request = ((Encoding<Q>) served.call().request()).read(body);
    } catch (IOException _) {
      throw RefusedCallException.unreadable(served.call().path());
    }
    return answer(served, request, CallContext.alone(false, () -> null));
  }

  private static NodeReply refusal(Throwable error, String path) {
    NodeReply reply = refusal(ErrorResponses.problem(error, () -> path), null);
    return new NodeReply(
        reply.status(),
        ErrorResponses.withRefusal(reply.body(), error),
        error instanceof MisdirectedException e ? e.leader() : null);
  }

  static NodeReply refusal(ApiProblem problem, @Nullable String leader) {
    return new NodeReply(problem.code(), Json.toJson(new ApiProblem.Body(problem)), leader);
  }
}
