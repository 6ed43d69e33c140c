package toystore.backup.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.backup.BackupUpdater;

/** Times that an operator copies into {@code --at}, which reads them in the store's zone. */
class BackupTimesTest extends FakeFollowedStore {
  private static final String IN_TOKYO = "[-0-9]+T[:.0-9]+[+]09:00";

  @Test
  @DisplayName("The restore and the note of a loss show the store's time")
  void timesAreInTheStoresZone() throws Exception {
    Path settings = Files.writeString(directory.resolve("tokyo.yaml"), "zone: Asia/Tokyo\n");
    String config = "--config=" + settings;
    BackupUpdater updater = updater();
    String early = sell(updater, 2).name();
    int records = journal.size();
    sell(updater, 1);

    assertThat(backup("restore", early, config, "--new-zone-or-currency").succeeded().err())
        .containsPattern("no sales after " + IN_TOKYO)
        .containsPattern("the list ends at " + IN_TOKYO);

    sell(updater, 1);
    orders.subList(2, orders.size()).clear();
    journal.subList(records, journal.size()).clear();
    fence = 2;
    process = UUID.randomUUID();

    assertThat(backup("create", config).err()).containsPattern("sales after " + IN_TOKYO + " may");
  }
}
