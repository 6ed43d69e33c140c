package toystore.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class AddOnsTest {
  @Test
  @DisplayName("A missing add-on is an error that names its interface")
  void missingAddOnIsNamed() {
    assertThatThrownBy(() -> AddOns.find(Runnable.class))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(Runnable.class.getName());
  }
}
