package toystore.db.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.db.log.LogPosition;
import toystore.db.raft.core.LogEntry;
import toystore.tests.support.disk.SimulatedDisk;
import toystore.tests.support.random.Seeds;

/**
 * Stores commands that contain records of a segment with right checksums, as a buyer's text can.
 * The system properties {@code storage.power-losses} and {@code seed} set the rounds and the seed.
 */
class ImitatedRecordsTest {
  private static final int ROUNDS = Integer.getInteger("storage.power-losses", 50);
  private static final int SECTOR = 512;

  private final Random random;
  private final List<LogEntry> written = new ArrayList<>();
  private SimulatedDisk disk = new SimulatedDisk();

  ImitatedRecordsTest() {
    long seed = Seeds.printed();
    random = new Random(seed);
  }

  private byte[] imitations(long near) {
    ByteArrayOutputStream command = new ByteArrayOutputStream();
    while (command.size() < 3 * SECTOR) {
      long index = near + random.nextInt(random.nextBoolean() ? 2 : 50);
      ByteBuffer mark = ByteBuffer.allocate(SyncMark.BYTES);
      SyncMark.write(mark, index, SyncMark.NO_SECRET);
      switch (random.nextInt(3)) {
        case 0 -> command.writeBytes(mark.array());
        case 1 -> {
          command.writeBytes(SegmentReader.MAGIC);
          command.writeBytes(LogEntry.segmentHeader(1, index).encoded());
        }
        default -> {
          // An entry, and then what looks like an interrupted write that covers all later entries.
          command.writeBytes(LogEntry.of(1, index, new byte[] {1}).encoded());
          command.writeBytes(mark.array());
          command.write(LogEntry.of(1, index + 1, new byte[16_000]).encoded(), 0, 20);
        }
      }
    }
    return command.toByteArray();
  }

  /** Writes six entries to a new disk, and syncs each one up to this index. */
  private Segment write(int lastSynced) throws IOException {
    disk = new SimulatedDisk();
    written.clear();
    Segment segment = Segment.create(disk.root(), new LogPosition(0, -1));
    for (int index = 0; index < 6; index++) {
      written.add(LogEntry.of(1, index, imitations(index)));
      segment.append(List.of(written.getLast()), Math.min(index - 1, lastSynced));
      if (index <= lastSynced) {
        segment.sync();
      }
      if (index == 0 && random.nextBoolean()) {
        segment = Segment.recover(name());
      }
    }
    return segment;
  }

  private SegmentName name() throws IOException {
    return SegmentName.list(disk.root()).getFirst();
  }

  private void assertOnlyWrittenEntries(Segment segment) throws IOException {
    for (LogEntry entry : segment.entries(segment.base().index() + 1, Integer.MAX_VALUE)) {
      assertThat(entry.encoded()).isEqualTo(written.get((int) entry.index()).encoded());
    }
  }

  @Test
  @DisplayName("Imitations in unsynced entries do not make a power loss look like damage")
  void powerLossIsNoDamage() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      int synced = random.nextInt(5);
      write(synced);
      disk = disk.afterPowerLoss(random);

      Segment recovered = Segment.recover(name());

      assertThat(recovered.lastIndex()).isGreaterThanOrEqualTo(synced);
      assertOnlyWrittenEntries(recovered);
    }
  }

  @Test
  @DisplayName("After a lost sector, the log continues with the real entries and not an imitation")
  void damageRevealsNoImitation() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      int size = write(5).size();
      byte[] content = Arrays.copyOf(Files.readAllBytes(name().file()), size + SECTOR);
      int lost = random.nextInt(9) * SECTOR;
      Arrays.fill(content, lost, lost + SECTOR, (byte) 0);
      Files.write(name().file(), content);

      assertThatThrownBy(() -> Segment.recover(name())).hasMessageContaining("is damaged");
      Segment rest = Segment.recoverAfterDamage(name());

      assertThat(rest.lastIndex()).isEqualTo(5);
      assertOnlyWrittenEntries(rest);
    }
  }
}
