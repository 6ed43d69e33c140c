package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FollowerStatusTest {
  /** A leader that steps down while its role is read for the first time. Ratis then throws. */
  private static DivisionInfo leaderThatStepsDown() {
    AtomicBoolean leads = new AtomicBoolean(true);
    return (DivisionInfo)
        Proxy.newProxyInstance(
            DivisionInfo.class.getClassLoader(),
            new Class<?>[] {DivisionInfo.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "isLeader" -> leads.get();
                  case "isFollower" -> !leads.get();
                  case "getFollowerMatchIndices" -> new long[] {7, 7};
                  case "getRoleInfoProto" -> {
                    if (leads.getAndSet(false)) {
                      throw new IllegalStateException("currentTerm: expected == 2 but was 3");
                    }
                    yield RoleInfoProto.newBuilder().setRole(RaftPeerRole.FOLLOWER).build();
                  }
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  @Test
  @DisplayName("A leader that steps down during a check has no followers and no leader")
  void leaderStepsDownDuringACheck() {
    assertThat(FollowerStatus.of(leaderThatStepsDown())).isEmpty();
    assertThat(FollowerStatus.leaderSilentMs(leaderThatStepsDown())).isNull();
  }
}
