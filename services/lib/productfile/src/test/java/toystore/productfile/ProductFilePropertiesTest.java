package toystore.productfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.text.ProductName;
import toystore.productfile.ProductCsv.Item;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;
import toystore.tests.support.random.RandomTexts;
import toystore.tests.support.random.Seeds;

/** Whatever is written to a product file is read back unchanged. */
class ProductFilePropertiesTest {
  private final Random random = Seeds.random();

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @EnumSource(CsvForm.class)
  @DisplayName("An import reads exactly the products and pools of an export")
  void exportReadsBack(CsvForm form) throws IOException {
    for (int round = 0; round < 100; round++) {
      List<Item> items = items(random.nextBoolean());
      String text = ProductCsv.text(items, null, form);
      Path file = Files.writeString(directory.resolve("products.csv"), text, UTF_8);

      ProductCsv.Content read =
          ProductCsv.read(
              file, Map.of(), ProductCsv.MAX_QUANTITY, ProductCsv.Store.in(ZoneOffset.UTC));

      assertThat(read.items()).as("%s", text).isEqualTo(items);
    }
  }

  private List<Item> items(boolean withSetup) {
    List<Item> items = new ArrayList<>();
    Set<String> taken = new HashSet<>();
    for (int left = 1 + random.nextInt(10); left > 0; left--) {
      String name = RandomTexts.name(random);
      if (taken.add(ProductName.ignoringCase(name))) {
        items.add(
            withSetup ? withSetup(name) : new Item(name, new Price(upToBillion()), upToBillion()));
      }
    }
    return items;
  }

  private Item withSetup(String name) {
    boolean pool = random.nextBoolean();
    long opens = random.nextLong(4_000_000_000_000L);
    String title = RandomTexts.name(random);
    Description described = new Description(title, null, null, null, null, null);
    if (pool) {
      SetupChange setup =
          new SetupChange(null, opens, null, random.nextBoolean(), random.nextInt(9), described);
      return new Item(name, new Price(0), upToBillion(), null, upToBillion(), true, setup);
    }
    List<PoolUse> uses =
        Stream.generate(() -> RandomTexts.name(random))
            .limit(random.nextInt(3))
            .distinct()
            .filter(used -> !used.contains("  "))
            .map(used -> new PoolUse(used, 1 + random.nextInt(9)))
            .toList();
    SetupChange setup = new SetupChange(uses, null, opens, null, null, described);
    return new Item(
        name, new Price(upToBillion()), upToBillion(), RestockPolicy.NEVER, null, false, setup);
  }

  /** Small numbers are as frequent as large ones, so that some rows look like sums of others. */
  private long upToBillion() {
    return random.nextLong(1L << random.nextInt(30));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {"``|.", "``|,", ",|.", ".|,", "` `|,", "'|."})
  @DisplayName("Each price and quantity is read back in each notation")
  void numbersReadBack(String thousands, String decimal) {
    for (int round = 0; round < 300; round++) {
      long cents = upToBillion();
      long units = upToBillion();
      String amount =
          grouped(cents / 100, thousands)
              + decimal
              + String.format(Locale.ROOT, "%02d", cents % 100);
      String price = List.of(amount, "$" + amount, amount + " €").get(random.nextInt(3));
      String quantity = grouped(units, thousands);
      NumberNotation numbers = new NumberNotation(StoreCurrency.NONE);
      numbers.learn("price", price);
      numbers.learn("quantity", quantity);

      assertThat(numbers.read("price", price))
          .as("%s", price)
          .isEqualByComparingTo(BigDecimal.valueOf(cents, 2));
      assertThat(numbers.read("quantity", quantity))
          .as("%s beside %s", quantity, price)
          .isEqualByComparingTo(BigDecimal.valueOf(units));
    }
  }

  private static String grouped(long number, String thousands) {
    return String.format(Locale.ROOT, "%,d", number).replace(",", thousands);
  }

  @ParameterizedTest
  @EnumSource(CsvForm.class)
  @DisplayName("Each text that is escaped for a spreadsheet is unescaped to itself")
  void escapedTextReadsBack(CsvForm form) {
    String signs = "'\"=+-@,; \t\r\na";
    for (int round = 0; round < 5_000; round++) {
      StringBuilder chosen = new StringBuilder();
      random
          .ints(random.nextInt(7), 0, signs.length())
          .forEach(i -> chosen.append(signs.charAt(i)));
      String text = chosen.toString();

      assertThat(SpreadsheetText.unescape(SpreadsheetText.escape(text, form))).isEqualTo(text);
    }
  }
}
