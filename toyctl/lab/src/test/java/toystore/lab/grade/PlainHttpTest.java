package toystore.lab.grade;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainHttpTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 404 Not Found\r\ncontent-length: 5\r\n\r\nhello",
        "HTTP/1.1 404\nContent-Length:5\n\nhello",
        "HTTP/1.1 404 x\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3;x=y\r\nllo\r\n0\r\n"
      })
  @DisplayName("An answer with a length is whole at its last byte, and not if it is cut before")
  void needsEveryByte(String answer) {
    assertThat(PlainHttp.parse(answer, false)).isEqualTo(new PlainHttp.Answer(404, "hello", false));
    for (int length = 0; length < answer.length(); length++) {
      assertThat(PlainHttp.parse(answer.substring(0, length), true)).isNull();
    }
  }

  @Test
  @DisplayName("An answer without a length ends with its connection")
  void waitsForClose() {
    String answer = "HTTP/1.0 200 OK\r\n\r\nhello";

    assertThat(PlainHttp.parse(answer, false)).isNull();
    assertThat(PlainHttp.parse(answer, true)).isEqualTo(new PlainHttp.Answer(200, "hello", true));
  }
}
