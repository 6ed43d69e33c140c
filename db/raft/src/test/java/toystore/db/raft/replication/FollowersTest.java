package toystore.db.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.db.log.Member;

class FollowersTest {
  private static List<Member> onOneHost(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(id -> new Member("m" + id, id, "127.0.0.1", id))
        .toList();
  }

  @ParameterizedTest
  @DisplayName("On one host, the leader and the needed followers are the smallest majority")
  @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2", "5, 2"})
  void oneHostNeedsAMajority(int members, int needed) {
    assertThat(Followers.needed(onOneHost(members), onOneHost(members - 1))).isEqualTo(needed);
  }

  @Test
  @DisplayName("All followers get entries at once if one member has another host")
  void severalHostsNeedAll() {
    List<Member> followers = onOneHost(2);
    List<Member> members =
        List.of(followers.get(0), followers.get(1), new Member("m3", 3, "other", 1));

    assertThat(Followers.needed(members, followers)).isEqualTo(2);
  }

  @Test
  @DisplayName("All followers get entries at once while a member joins or the leader leaves")
  void changeNeedsAll() {
    assertThat(Followers.needed(onOneHost(3), onOneHost(3))).isEqualTo(3);
  }
}
