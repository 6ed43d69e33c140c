package toystore.productfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;

/** Product files with pools, sale times and queues. */
class EventFileTest {
  private static final String HEADER =
      "name,price,quantity,restock,is_pool,uses,opens_at,closes_at,queue,pace\n";
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final long NINE = Instant.parse("2030-01-31T09:00:00Z").toEpochMilli();

  private static List<Item> read(String text) throws IOException {
    return ProductCsv.read(new ByteArrayInputStream(text.getBytes(UTF_8)), "f");
  }

  private static Item product(String name, PoolUse... uses) {
    return new Item(name, new Price(100), 5)
        .withSetup(new SetupChange(List.of(uses), null, null, null, null));
  }

  @Test
  @DisplayName("A new store gets the pools first, and no sale setup for a row that has none")
  void readsAnEvent() throws IOException {
    assertThat(
            read(
                HEADER.replace("opens_at", "Opens at")
                    + """
                    Family,1,5,,,Hall = 4,,,no,0
                    Shirt,1,5,,no,none,none,none,,
                    Hall,,500,never,TRUE,,2030-01-31T10:00+01:00,,yes,60
                    """))
        .containsExactly(
            new Item(
                "Hall",
                new Price(0),
                500,
                null,
                null,
                true,
                new SetupChange(null, NINE, null, true, 60)),
            product("Family", new PoolUse("Hall", 4)),
            new Item("Shirt", new Price(100), 5));
  }

  @ParameterizedTest
  @DisplayName("Any name of a pool survives the column uses, and no cell is a formula")
  @ValueSource(
      strings = {
        "none",
        "Total",
        "a+b=2",
        "=1+1",
        "+",
        "-x",
        "'@x",
        "'",
        "a\\",
        "\\+",
        "20:30",
        "a, \"b\"; c",
        "\u0338x"
      })
  void namesSurvive(String name) throws IOException {
    List<Item> items =
        List.of(
            new Item(name, new Price(0), 9, null, null, true, null),
            new Item("Z", new Price(0), 9, null, null, true, null),
            product("First", new PoolUse(name, 2), new PoolUse("Z", 1)),
            product("Last", new PoolUse("Z", 1), new PoolUse(name, 1)));
    String text = ProductCsv.text(items);
    assertThat(read(text)).isEqualTo(items);
    assertThat(text).doesNotContainPattern("(?m)(^|,)\"?[-=+@]");
  }

  @ParameterizedTest(name = "{1}")
  @DisplayName("A row that the store would refuse is named with its line")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A,1,5,,,Hal,,,,                 | which is unknown
          A,1,5,,,A,,,,                   | which is a product
          A,1,5,,,Hall + Lake,,,,         | can use only one
          A,1,5,auto,,Hall,,,,            | restock must be never
          A,1,5,,,Hall + Hall=2,,,,       | each of them once
          A,1,5,,,Hall=0,,,,              | from 1 to
          A,1,5,,,Hall +,,,,              | uses must be like
          A,1,5,,,Hall=1.5,,,,            | uses must be like
          A,1,5,,,,,,yes,                 | (queue): only a pool has this
          A,1,5,,,,,,,5                   | (pace): only a pool has this
          A,1,5,,Hall,,,,,                | must be yes or no
          A,1,5,,yes,,,,,                 | a pool has no price
          A,,5,auto,yes,,,,,              | never refills
          A,,5,,yes,Hall,,,,              | (uses): only a product has this
          A,,5,,yes,,,,yes,1000001        | pace must be from 0
          A,1,5,,,,2030-01-31T10:00+01:00,2030-01-31T09:00Z,, | not after its opening
          """)
  void badRowIsRefused(String row, String why) {
    assertThatThrownBy(() -> read(HEADER + "Hall,,5,,yes,,,,yes,\nLake,,5,,yes,,,,yes,\n" + row))
        .hasMessageStartingWith("f:4: ")
        .hasMessageContaining(why);
  }

  @ParameterizedTest
  @DisplayName("A time has its own offset, or else that of the zone")
  @ValueSource(
      strings = {
        "2030-01-31T09:00:00.000Z",
        "2030-01-31 09:00 GMT",
        "2030-01-31 09:00 GMT+0",
        "2030-01-31 09:00 UTC+00:00",
        "2030-01-31 10:00",
        "2030-01-31 09:00:00 UTC",
        "2030-01-31t04:00-0500"
      })
  void timeIsRead(String text) {
    assertThat(TimeText.format(TimeText.parse(text, () -> BERLIN).ms(), BERLIN))
        .isEqualTo("2030-01-31T10:00:00+01:00");
  }

  @ParameterizedTest(name = "{0}")
  @DisplayName("A time that a spreadsheet has rewritten, or that is not one moment, is refused")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1/2/2030 10:00      | is not a time like
          01.02.30 10:00      | is not a time like
          2030-01-31          | is not a time like
          2030-01-31 10:00 PM | is not a time like
          47514.4166666667    | is not a time like
          2030-02-30 10:00    | there is no day
          1969-12-31 10:00    | years 1970
          2030-03-31 02:30    | skip 2030-03-31T02:30
          2030-10-27 02:30    | write 2030-10-27T02:30+02:00 or 2030-10-27T02:30+01:00
          """)
  void doubtfulTimeIsRefused(String text, String why) {
    assertThatThrownBy(() -> TimeText.parse(text, () -> BERLIN))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }

  @Test
  @DisplayName("A shop's own columns with such names are only named, if the user passes over them")
  void ownColumnsStayUnread(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("shop.csv"),
            "name,price,quantity,Uses,Opens at\nKite,5,3,outdoor,09:00\n");
    ProductCsv.Content read =
        ProductCsv.read(
            file,
            Map.of("uses", "", "opens_at", ""),
            ProductCsv.MAX_QUANTITY,
            ProductCsv.Store.in(UTC));
    assertThat(read.items()).containsExactly(new ProductCsv.Item("Kite", new Price(500), 3));
    assertThat(read.warnings()).singleElement().asString().contains("Uses, Opens at");
  }
}
