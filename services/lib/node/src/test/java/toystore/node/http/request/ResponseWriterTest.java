package toystore.node.http.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.webserver.ConnectionContext;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.node.overload.SlowClientTimeout;

class ResponseWriterTest {
  private static final int LENGTH = 1_000_000;

  private final SlowClientTimeout wait = new SlowClientTimeout(unusedContext());
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final List<Integer> parts = new ArrayList<>();

  private final DataWriter socket =
      new DataWriter() {
        @Override
        public void write(BufferData... buffers) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void write(BufferData buffer) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void writeNow(BufferData... buffers) {
          throw new UnsupportedOperationException();
        }

        @Override
        public void writeNow(BufferData buffer) {
          assertThat(wait.duration()).isPositive();
          byte[] part = buffer.readBytes();
          parts.add(part.length);
          received.writeBytes(part);
        }
      };

  private static ConnectionContext unusedContext() {
    return (ConnectionContext)
        Proxy.newProxyInstance(
            ConnectionContext.class.getClassLoader(),
            new Class<?>[] {ConnectionContext.class},
            (proxy, method, arguments) -> {
              throw new UnsupportedOperationException(method.getName());
            });
  }

  /** A client that receives slowly but steadily must not count as idle. */
  @Test
  @DisplayName("The time limit for a slow client begins again with each part of a long response")
  void waitsForEachPart() {
    byte[] response = new byte[LENGTH];
    new Random(1).nextBytes(response);

    new ResponseWriter(socket, wait)
        .write(BufferData.create(response, 0, 10), BufferData.create(response, 10, LENGTH - 10));

    assertThat(received.toByteArray()).isEqualTo(response);
    assertThat(parts).hasSizeGreaterThan(10).allMatch(length -> length < LENGTH / 10);
    assertThat(wait.duration()).isEqualTo(Duration.ZERO);
  }
}
