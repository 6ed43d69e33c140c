package toystore.productfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SetupChange;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.Price;

class DescribedFileTest {
  private static List<Item> read(String text) throws IOException {
    return ProductCsv.read(new ByteArrayInputStream(text.getBytes(UTF_8)), "f");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "None", "'none", "=1+1", "'@x", "a, \"b\"; =c", "<b>🎭</b>"})
  @DisplayName("Any title, group and evening survives a file, and no cell is a formula")
  void textsSurvive(String text) throws IOException {
    List<Item> items =
        List.of(
            new Item(
                text,
                new Price(0),
                9,
                null,
                null,
                true,
                SetupChange.NONE
                    .withClose(6_000)
                    .with(new Description(null, text, null, 5_000L, null, false))),
            new Item(
                "Share",
                new Price(0),
                9,
                null,
                null,
                true,
                SetupChange.NONE.with(new Description(null, null, null, null, text, true))),
            new Item("Guest", new Price(0), 5)
                .withSetup(
                    SetupChange.NONE.with(new Description(text, text, false, null, null, null))));
    for (CsvForm form : CsvForm.values()) {
      String file = ProductCsv.text(items, null, form);
      assertThat(read(file)).isEqualTo(items);
      assertThat(file).doesNotContainPattern("(?m)(^|[,;])\"?[-=+@]");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"title,part_of", "title,is_pool", "floor,is_pool"})
  @DisplayName("A foreign column is passed over unless the file has both is_pool and part_of")
  void foreignColumns(String columns) throws IOException {
    assertThat(read("name,price,quantity," + columns + "\nFox,1,5,2019,no"))
        .containsExactly(new Item("Fox", new Price(100), 5));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Share,,5,yes,Yard,, | which is no evening",
        "Share,,5,yes,Hall,2030-01-31T19:00Z, | an evening and a share",
        "Share,,5,yes,,,no | only a product has this",
        "Fox,1,5,no,Hall,, | only a pool has this"
      })
  @DisplayName("A description that the store would refuse is refused with its line")
  void refusals(String row, String why) {
    assertThatThrownBy(() ->
            read(
                "name,price,quantity,is_pool,part_of,starts_at,listed\nHall,,9,yes,,2030-01-31T19:00Z,\n"
                    + row))
        .hasMessageContainingAll("3", why);
  }
}
