package toystore.db.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Passes the requests of the leader from the transport to a follower, and corrects a mistake of
 * Ratis 3.3.0.
 *
 * <p>A follower of Ratis first adopts the configurations in a request, and then removes the entries
 * that conflict with the request. In the second step, it forgets all configurations from the
 * conflict onwards, also the new ones. Until its next start, it would use outdated members and
 * priorities. This class therefore delivers a request with a configuration twice. The second
 * delivery finds no conflict, so the follower keeps the configuration.
 */
final class EntryReceiver implements InvocationHandler {
  private final RaftServer server;

  private EntryReceiver(RaftServer server) {
    this.server = server;
  }

  /** Returns a server for the transport that passes all calls on to the given server. */
  static RaftServer inFrontOf(RaftServer server) {
    return (RaftServer)
        Proxy.newProxyInstance(
            RaftServer.class.getClassLoader(),
            new Class<?>[] {RaftServer.class},
            new EntryReceiver(server));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("appendEntriesAsync")) {
      AppendEntriesRequestProto request = (AppendEntriesRequestProto) arguments[0];
      CompletableFuture<AppendEntriesReplyProto> reply = append(request);
      RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
      RatisStateMachine.entriesUsed(server.getDivision(group), request.getEntriesList());
      return reply;
    }
    try {
      return method.invoke(server, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
      throws IOException {
    if (request.getEntriesList().stream().noneMatch(LogEntryProto::hasConfigurationEntry)) {
      return server.appendEntriesAsync(request);
    }
    // The follower would reject the second delivery if the first one had committed its entries.
    // Therefore both lack the commit index, which the follower learns from the next request.
    AppendEntriesRequestProto uncommitted =
        request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    CompletableFuture<AppendEntriesReplyProto> first = server.appendEntriesAsync(uncommitted);
    // Only the first delivery writes the entries, so the reply must wait for both.
    return first.thenCombine(server.appendEntriesAsync(uncommitted), (reply, _) -> reply);
  }
}
