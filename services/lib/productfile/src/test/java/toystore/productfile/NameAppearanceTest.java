package toystore.productfile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameAppearanceTest {
  @ParameterizedTest
  @DisplayName("Names have the same appearance only if people cannot tell them apart")
  @CsvSource({
    "a b, a\u00a0 \u2009b, true",
    "a b, a\u3164b\u2800, true",
    "ab, a\u200cb\ufe0f, true",
    "Bär, Ba\u034f\u0308r, true",
    "Ann's yo-yo, Ann\u2019s yo\u2011yo, true",
    "a b, ab, false",
    "Bär, Bar, false",
    "m2, m², false",
    "👩💻, 👩\u200d💻, false",
    "🏴, 🏴\udb40\udc67\udb40\udc62\udb40\udc7f, false"
  })
  void appearance(String one, String other, boolean isSame) {
    assertThat(NameAppearance.of(one).equals(NameAppearance.of(other))).isEqualTo(isSame);
  }

  @ParameterizedTest
  @DisplayName("The joiners of emoji and of Persian words are no stray characters")
  @CsvSource({"a\u00a0b, true", "a\u200db, true", "👩\u200d💻, false", "می\u200cخواهم, false"})
  void strayCharacters(String name, boolean isStray) {
    assertThat(NameAppearance.hasStrayCharacter(name)).isEqualTo(isStray);
  }
}
