package toystore.frontend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.ApiException;

class BodyFieldsTest {
  @Test
  @DisplayName("A body of very many small values is refused before it becomes a tree")
  void refusesManyValues() {
    byte[] body = ("{\"lines\":[" + "{},".repeat(600_000) + "{}]}").getBytes(UTF_8);

    assertThatThrownBy(() -> BodyFields.tree(body))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("at most 2000 lines");
  }
}
