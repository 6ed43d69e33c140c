package toystore.tests.system.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import toystore.tests.support.suites.LongSuite;
import toystore.tests.system.ToyctlProcess;

@Timeout(300)
@Order(3)
@LongSuite.Faults
class SaleDemoTest {
  @Test
  @DisplayName(
      "A short sale sells exactly its seats, in the sequence of its draw, and admits each ticket once, while the order leader and the catalog are killed")
  void sellsExactlyItsTickets(@TempDir Path directory) {
    Path page = directory.resolve("sale.html");
    JsonNode report =
        new ToyctlProcess()
            .run("demo", "sale", "--buyers=500", "-o", "json", "--report=" + page)
            .succeeded()
            .json();

    assertThat(report.at("/proof/sales/sold").asInt()).isEqualTo(50);
    assertThat(report.at("/proof/sales/most_per_customer").asInt()).isBetween(1, 4);
    assertThat(report.at("/proof/pools/draws").asInt()).isEqualTo(1);
    assertThat(report.at("/proof/pools/drawn").asInt()).isEqualTo(425);
    assertThat(report.at("/proof/pools/waiting").asInt(-1)).isZero();
    assertThat(report.at("/proof/pools/refusals").propertyNames().iterator())
        .toIterable()
        .contains("not_open", "limit_exceeded", "already_waiting");
    assertThat(report.at("/proof/sales/events/checkout.expired").asInt()).isPositive();
    assertThat(report.at("/draw/verdict").asString()).isEqualTo("followed");
    JsonNode samples = report.get("samples");
    assertThat(samples.get(samples.size() - 1).get("admitted").asInt()).isEqualTo(50);
    assertThat(report.at("/proof/tickets/refusals").propertyNames().iterator())
        .toIterable()
        .contains("already_admitted", "replaced");
    assertThat(report.get("kills_ms")).hasSizeGreaterThanOrEqualTo(3);
    assertThat(page).content().contains("All promises held", "data-plot", "<h2>Queue</h2>");
  }
}
