package toystore.toyctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.TimeZone;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.util.DefaultTimeZone;
import toystore.settings.RecordedSettings;
import toystore.settings.RecordedZone;
import toystore.settings.RememberedSettings;
import toystore.toyctl.cluster.ExitCode;

/** Which time zone a store gets if its settings name none. */
@Isolated
@DefaultTimeZone("America/New_York")
class StoreZoneTest extends FakeNodesFixture {
  private static final String LOCAL_TIME = "--since=2027-01-08T10:00";

  /** The setting that a node reads at its start. */
  private String zoneOfNodes() throws IOException {
    return RememberedSettings.load(cli.data, null, RecordedSettings.read(cli.data)).zone();
  }

  @Test
  @DisplayName("A new store takes the zone of its host, says so, and keeps it until it is wiped")
  void newStore() throws IOException {
    assertThat(cli.succeeds("start", "catalog").err()).contains("of this host, America/New_York");

    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    String empty = "--config=" + config("zone: ''");
    assertThat(cli.succeeds("start", "catalog", empty).err()).doesNotContain("zone");
    assertThat(zoneOfNodes()).isEqualTo("America/New_York");
    assertThat(cli.succeeds("config", "show").out()).containsPattern("New_York +data directory");

    cli.succeeds("start", "catalog", "--config=" + config("zone: Europe/Berlin"));
    assertThat(zoneOfNodes()).isEqualTo("Europe/Berlin");

    cli.succeeds("down", "--wipe", "--yes");
    cli.succeeds("start", "catalog");
    assertThat(zoneOfNodes()).isEqualTo("Asia/Tokyo");
  }

  @Test
  @DisplayName("An old store keeps UTC, and takes a time without an offset only from a host in UTC")
  void oldStore() throws IOException {
    cli.succeeds("start", "catalog");
    Files.delete(RecordedZone.file(cli.data));

    assertThat(cli.succeeds("start", "catalog").err()).contains("no time zone, so it uses UTC");
    assertThat(zoneOfNodes()).isEmpty();
    assertThat(cli.run("logs", LOCAL_TIME).exitedWith(ExitCode.USAGE).err()).contains("set zone");
    cli.succeeds("logs", LOCAL_TIME + "-05:00");
    cli.succeeds("logs", LOCAL_TIME, "--config=" + config("zone: UTC"));

    TimeZone.setDefault(TimeZone.getTimeZone("Etc/UTC"));
    assertThat(cli.succeeds("start", "catalog").err()).doesNotContain("zone");
    cli.succeeds("logs", LOCAL_TIME);
  }

  @Test
  @DefaultTimeZone("GMT-05:00")
  @DisplayName("A new store says that it uses UTC if the zone of its host has no name")
  void zoneWithoutName() throws IOException {
    assertThat(cli.succeeds("start", "catalog").err()).contains("no time zone, so it uses UTC");
    assertThat(zoneOfNodes()).isEmpty();
    cli.run("logs", LOCAL_TIME).exitedWith(ExitCode.USAGE);
  }

  @Test
  @DisplayName("One of several hosts gives its store no zone, because the store may be old")
  void severalHosts() throws IOException {
    String nodes =
        """
        nodes:
          - {name: catalog, role: catalog, id: 1, host: 127.0.0.1, port-offset: 1}
          - {name: order-1, role: order, id: 1, host: 127.0.0.1, port-offset: 2}
          - {name: frontend, role: frontend, id: 1, host: 192.0.2.1, port-offset: 3}
        """;

    assertThat(cli.succeeds("config", "show", "--config=" + config(nodes)).out())
        .doesNotContain("New_York");
    assertThat(cli.succeeds("config", "show").out()).containsPattern("New_York +this host");
  }

  @Test
  @DisplayName("No node starts with a damaged record of the zone")
  void damagedRecord() throws IOException {
    cli.succeeds("start", "catalog");
    Files.writeString(RecordedZone.file(cli.data), "\0\0\0");

    assertThat(cli.run("start", "order-1").exitedWith(ExitCode.USAGE).err())
        .contains("names no time zone");
  }
}
