package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static toystore.db.ratis.TornWriteTest.entry;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryRunTest {
  private static final Path FILE = Path.of("log_inprogress_0");

  private final ByteBuffer file = ByteBuffer.allocate(4096);

  private Optional<EntryRun> afterLastDamage() {
    return EntryRun.at(FILE, file, 0, 0).afterLastDamage(file);
  }

  private void appendDamaged(long index, byte[] command) throws IOException {
    byte[] entry = entry(1, index, command);
    entry[2] ^= 1;
    file.put(entry);
  }

  @Test
  @DisplayName("Of the entries between damaged ones, the search returns those after the last")
  void findsTheEntriesAfterTheLastDamage() throws IOException {
    file.put(entry(1, 0, new byte[9]));
    appendDamaged(1, new byte[9]);
    file.put(entry(1, 2, new byte[9]));
    appendDamaged(3, new byte[9]);
    int start = file.position();
    file.put(entry(1, 4, new byte[9])).put(entry(2, 5, new byte[9]));

    assertThat(afterLastDamage()).contains(new EntryRun(FILE, start, file.position(), 4, 5, 2));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, -1})
  @DisplayName("A command that imitates an entry is not taken for one if its own entry is damaged")
  void ignoresAnImitatedEntry(long term) throws IOException {
    file.put(entry(1, 0, new byte[9]));
    appendDamaged(1, entry(term, 2, new byte[5]));
    assertThat(afterLastDamage()).isEmpty();

    int start = file.position();
    file.put(entry(1, 2, new byte[9]));
    assertThat(afterLastDamage()).contains(new EntryRun(FILE, start, file.position(), 2, 2, 1));
  }
}
