package toystore.db.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TornWriteTest {
  @Test
  @DisplayName("An entry whose damaged length covers later entries is no interrupted write")
  void damagedLengthBeforeOtherEntries() {
    ByteBuffer file = ByteBuffer.allocate(4096);
    for (int index = 1; index <= 3; index++) {
      int start = file.position();
      byte[] message = LogEntryProto.newBuilder().setTerm(1).setIndex(index).build().toByteArray();
      file.put((byte) message.length).put(message);
      CRC32C checksum = new CRC32C();
      checksum.update(file.slice(start, file.position() - start));
      file.putInt((int) checksum.getValue());
    }
    file.rewind();
    int firstEnd = EntryFrame.at(file, 0).end();
    file.put(0, (byte) (file.get(0) | 0x40));

    assertThat(TornWrite.isAt(file, 0)).isFalse();

    file.put(firstEnd - 1, new byte[file.limit() - firstEnd]).put(1, (byte) 0x10);
    assertThat(TornWrite.isAt(file, 0)).as("without later entries").isTrue();
  }
}
