package toystore.deploy.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables of tokens and certificates, whose days are those of the store's zone. */
class SecurityTablesTest {
  @ParameterizedTest
  @CsvSource({"UTC, 2099-01-01T09:00:00Z", "Europe/Berlin, 2099-01-01T10:00:00+01:00"})
  @DisplayName("The headings name the store's zone, and times have its offset")
  void tablesAreInTheStoresZone(ZoneId zone, String until) {
    var token =
        new TokenCommand.ListCommand.Row("shop", "buy", "2099-01-01", "2099-01-01T09:00:00Z");

    assertThat(
            TokenCommand.ListCommand.render(List.of(token), zone)
                + CertsCommand.Issuer.render(List.of(), zone))
        .contains("CREATED (" + zone + ")", until, "EXPIRES (" + zone + ")");
  }
}
