package toystore.node.heap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.buffers.DataReader;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

class ConsumedBuffersTest {
  private static Object field(Object owner, String name) throws Exception {
    return ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
        .get();
  }

  @Test
  @DisplayName("A consumed buffer keeps no later one alive, and unread bytes stay readable")
  void onlyConsumedBuffersAreUnlinked() throws Exception {
    Iterator<String> parts = List.of("ab", "cd", "ef", "gh").iterator();
    DataReader reader = DataReader.create(() -> parts.next().getBytes(UTF_8));
    ConsumedBuffers buffers = new ConsumedBuffers();
    reader.skip(1);
    buffers.unlink(reader);
    Object first = field(reader, "head");
    reader.skip(2);
    Object second = field(reader, "head");
    reader.skip(2);
    reader.pullData();
    assertThat(field(first, "next")).as("Helidon still needs the help").isSameAs(second);

    buffers.unlink(reader);

    assertThat(field(first, "next")).isNull();
    assertThat(field(second, "next")).isNull();
    assertThat(reader.readAsciiString(3)).isEqualTo("fgh");
  }
}
