package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.tests.support.random.Seeds;

class TornWriteTest {
  private static final int FILE_BYTES = 4096;

  static byte[] entry(long term, long index, byte[] command) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(command)))
        .build()
        .writeDelimitedTo(bytes);
    CRC32C checksum = new CRC32C();
    checksum.update(bytes.toByteArray());
    bytes.write(ByteBuffer.allocate(Integer.BYTES).putInt((int) checksum.getValue()).array());
    return bytes.toByteArray();
  }

  @Test
  @DisplayName("An entry with a damaged length is no interrupted write, whatever follows it")
  void damagedLengthIsNoInterruptedWrite() throws IOException {
    for (int term = 1; term < 50; term++) {
      for (int bytes : new int[] {0, 20, 300}) {
        byte[] entry = entry(term, term / 2, new byte[bytes]);
        for (int bit = 0; bit < (bytes < 100 ? 8 : 16); bit++) {
          ByteBuffer file = ByteBuffer.allocate(FILE_BYTES).put(0, entry);
          file.put(bit / 8, (byte) (entry[bit / 8] ^ (1 << (bit % 8))));
          assertThat(TornWrite.isAt(file, 0)).as("%d %d %d", term, bytes, bit).isFalse();

          file.put(entry.length, entry);
          assertThat(TornWrite.isAt(file, 0)).as("%d %d %d", term, bytes, bit).isFalse();
        }
      }
    }
  }

  @Test
  @DisplayName("A write can end after any byte of a command that imitates later entries")
  void imitatedEntriesAreNoDamage() throws IOException {
    Random random = Seeds.random();
    long term = 1L + random.nextInt(1 << random.nextInt(16));
    long index = random.nextInt(1 << random.nextInt(30));
    ByteArrayOutputStream command = new ByteArrayOutputStream();
    for (int later = 1; command.size() < 2_000; later++) {
      command.write(entry(term, index + later, new byte[random.nextInt(100)]));
    }
    byte[] entry = entry(term, index, command.toByteArray());

    for (int written = 1; written < entry.length; written++) {
      byte[] torn = Arrays.copyOf(entry, written);
      assertThat(TornWrite.isAt(ByteBuffer.wrap(torn), 0)).as("%d bytes", written).isTrue();
      assertThat(TornWrite.isAt(ByteBuffer.allocate(FILE_BYTES).put(0, torn), 0))
          .as("%d bytes and zeros", written)
          .isTrue();
    }
  }
}
