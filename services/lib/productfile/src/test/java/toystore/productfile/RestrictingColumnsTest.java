package toystore.productfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import toystore.protocol.api.PoolUse;

/** Columns that keep a product from being sold or offered, in files without pools. */
class RestrictingColumnsTest {
  @TempDir private Path directory = Path.of("");

  private List<ProductCsv.Item> read(String text, Map<String, String> titles) throws IOException {
    Path file = Files.writeString(directory.resolve("f.csv"), text);
    return ProductCsv.read(file, titles, 1_000, ProductCsv.Store.in(ZoneId.of("Europe/Berlin")))
        .items();
  }

  @Test
  @DisplayName("Sale times, pools and listed are obeyed, and times are in the store's zone")
  void obeyed() throws IOException {
    String text =
        "name,price,quantity,Opens at,closes_at,uses,listed\nShirt,45,3,2099-01-08T10:00,2099-07-08T10:00,Hall,no";

    SetupChange setup = ItemSetup.after(read(text, Map.of()).getFirst());

    assertThat(setup.opensAtMs()).isEqualTo(Instant.parse("2099-01-08T09:00:00Z").toEpochMilli());
    assertThat(setup.closesAtMs()).isEqualTo(Instant.parse("2099-07-08T08:00:00Z").toEpochMilli());
    assertThat(setup.uses()).containsExactly(new PoolUse("Hall", 1));
    assertThat(setup.described().offered()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "opnes_at, 2099-01-08T10:00, opens_at",
    "opensAt, 2099-01-08T10:00, opens_at",
    "Sale start, 2099-01-08, opens_at",
    "Available until, 2001-01-08, closes_at",
    "End Sale Date, 2001-01-08, closes_at",
    "Ticket sales end, 2001-01-08, closes_at",
    "Pool, Hall, uses",
    "limits, 2, limit",
    "Max per order, 2, limit",
    "lsited, no, listed",
    "opens_ta, 2099-01-08T10:00, opens_at",
    "usse, Hall, uses",
    "available, no, listed",
    "on sale, no, listed",
    "For sale?, FALSE, listed",
    "Availability, sold out, listed",
    "Not for sale, x, listed",
    "Discontinued, yes, listed",
    "Status, draft, listed",
    "Published, FALSE, listed",
    "is_hidden, yes, listed",
    "queue, yes, queue",
    "starts_at, 2099-01-08T10:00, starts_at"
  })
  @DisplayName("A column that cannot be obeyed is refused, unless the user passes over it")
  void refused(String title, String cell, String meant) throws IOException {
    String text = "name,price,quantity," + title + "\nShirt,45,3," + cell;

    assertThatThrownBy(() -> read(text, Map.of()))
        .hasMessageContainingAll(title, meant)
        .hasMessageNotContaining(", or pass over");
    assertThat(read(text, Map.of(meant, ""))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2099-05-11T09:00",
        "2099-05-11 09:00:00 +0200",
        "2099/5/11",
        "11.05.2099 9.30 Uhr",
        "5/31/2099 9:00 AM",
        "31/5/2099",
        "5/31/45",
        "31-May-45",
        "Monday, May 11th, 2099 at 9pm",
        "11 September 2099",
        "2099年5月11日"
      })
  @DisplayName("An unread column with a future date is refused once, whatever its title")
  void futureDate(String date) {
    String text = "name,price,quantity,Go\nCap,1,1,\nA,1,1,\"%s\"\nB,1,1,\"%1$s\"".formatted(date);

    assertThatThrownBy(() -> read(text, Map.of()))
        .message()
        .hasLineCount(1)
        .contains("f.csv:3: ", date, "--columns 'opens_at=Go'", "--columns 'Go='");
  }

  @Test
  @DisplayName("A spreadsheet's number of a day counts as a date if the title speaks of one")
  void numberOfADay() throws IOException {
    String text = "name,price,quantity,%s\nCap,1,1,%s";

    assertThatThrownBy(() -> read(text.formatted("Start Sale Date", "72816.375"), Map.of()))
        .hasMessageContaining("'72816.375' looks like a future date");
    assertThat(read(text.formatted("Start Sale Date", "43831"), Map.of())).hasSize(1);
    assertThat(read(text.formatted("Updated by", "72816"), Map.of())).hasSize(1);
  }

  @Test
  @DisplayName("Each column with future dates is read or passed over, and opens_at stays read")
  void waysOutOfFutureDates() throws IOException {
    String text =
        "name,price,quantity,Start Sale Date,Best before,\nTea,4,3,2099-01-08T10:00Z,2099-12-31,31 Dec 2099";

    assertThatThrownBy(() -> read(text, Map.of("opens_at", "Start Sale Date")))
        .hasMessageContainingAll("'Best before='", "'column 6='");
    assertThatThrownBy(() -> read(text, Map.of("best befor", "")))
        .hasMessageContaining("passes over best befor, but the file has no unread column");
    Map<String, String> titles =
        Map.of("opens_at", "Start Sale Date", "best before", "", "column 6", "");
    assertThat(ItemSetup.after(read(text, titles).getFirst()).opensAtMs())
        .isEqualTo(Instant.parse("2099-01-08T10:00:00Z").toEpochMilli());
  }

  @ParameterizedTest
  @CsvSource({
    "2030-03-04 12:30, false",
    "2030-03-04 13:30, true",
    "3/4/2030 1:30 PM, true",
    "2030-03-04T12:30Z, true",
    "2030-03-04, false",
    "2030-03-05, true",
    "02/04/2030, true",
    "04.02.2030, false"
  })
  @DisplayName("At 13:00 in Berlin, the time of day, the offset and each order of a date count")
  void datesAroundNow(String cell, boolean isFuture) {
    Instant now = Instant.parse("2030-03-04T12:00:00Z");

    assertThat(FutureDate.isIn(cell, now, () -> ZoneId.of("Europe/Berlin"))).isEqualTo(isFuture);
  }

  @Test
  @DisplayName("A draft is refused also beside the column listed")
  void draftBesideListed() {
    assertThatThrownBy(() -> read("name,price,quantity,listed,Status\nShirt,45,3,,draft", Map.of()))
        .hasMessageContaining("Status");
  }

  @ParameterizedTest
  @CsvSource({
    "Status, Active",
    "Status, in stock",
    "available, yes",
    "Available, 12",
    "Hidden, no",
    "Opens, ''",
    "Pack, 6",
    "Quote, 6",
    "user, ann",
    "fees, 2",
    "posted, 2020-01-08",
    "born, 12/5/98",
    "Size, 10 20 30",
    "Size, 40/50/30",
    "SKU, 20990511",
    "Note, Good until 2099-05-11"
  })
  @DisplayName("Columns and values that restrict nothing are no obstacle")
  void harmless(String title, String cell) throws IOException {
    assertThat(read("name,price,quantity," + title + "\nShirt,45,3," + cell, Map.of())).hasSize(1);
  }

  @Test
  @DisplayName(
      "An export's hidden products are not listed, and its drafts are left out, whichever columns are named")
  void shopExport() throws IOException {
    String text =
        """
        Handle,Title,Variant Price,Variant Inventory Qty,Published,Status
        a,Shown,1,1,true,active
        b,Hidden,1,1,false,active
        c,Draft,1,1,true,draft
        """;
    Map<String, String> titles =
        Map.of("name", "Title", "price", "Variant Price", "quantity", "Variant Inventory Qty");

    assertThat(read(text, titles))
        .extracting(item -> item.name() + " " + ItemSetup.after(item).described().offered())
        .containsExactly("Shown true", "Hidden false");
  }
}
