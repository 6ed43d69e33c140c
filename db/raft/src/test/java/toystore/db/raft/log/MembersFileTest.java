package toystore.db.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.db.log.Member;
import toystore.db.raft.core.MemberHistory;

class MembersFileTest {
  private static final MemberHistory MEMBERS =
      MemberHistory.of(
          List.of(new Member("a", 1, "localhost", 7001), new Member("b", 2, "localhost", 7002)));

  @TempDir Path directory;

  @Test
  @DisplayName("The file exists after its first write, and returns the members that were written")
  void returnsWhatWasWritten() throws IOException {
    MembersFile file = new MembersFile(directory);
    assertThat(file.exists()).isFalse();

    file.write(MEMBERS);

    assertThat(file.exists()).isTrue();
    assertThat(file.read()).isEqualTo(MEMBERS);
  }

  @Test
  @DisplayName("A file without its checksum, or with another list than its checksum, is damaged")
  void damageIsDetected() throws IOException {
    MembersFile file = new MembersFile(directory);
    file.write(MEMBERS);
    Path path = directory.resolve(MembersFile.NAME);
    String text = Files.readString(path);
    String list = text.substring(0, text.indexOf(VoteFile.CHECKSUM));
    for (String damaged :
        List.of("", list, text.substring(list.length()), text.replace('a', 'c'))) {
      Files.writeString(path, damaged);
      assertThatThrownBy(file::read)
          .isInstanceOf(IOException.class)
          .hasMessage(path + " is damaged");
    }
  }
}
