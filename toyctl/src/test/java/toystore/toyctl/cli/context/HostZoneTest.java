package toystore.toyctl.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostZoneTest {
  @ParameterizedTest
  @CsvSource({
    "America/New_York, '', America/New_York",
    "Europe/London, Europe/London, Europe/London",
    "Etc/UTC, '', UTC",
    "GMT, '', UTC",
    "GMT, GMT, UTC",
    "GMT, GMT0BST, none",
    "GMT, Europe/Berln, none",
    "GMT-05:00, EST5EDT4, none"
  })
  @DisplayName("A zone that Java has only guessed from the present offset has no name")
  void namesOnlyKnownZones(ZoneId zone, String variable, String name) {
    assertThat(HostZone.name(zone, variable).orElse("none")).isEqualTo(name);
  }
}
