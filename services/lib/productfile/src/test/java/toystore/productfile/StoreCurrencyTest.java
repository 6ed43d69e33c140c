package toystore.productfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typed amounts and the prices of files, in stores with a currency. */
class StoreCurrencyTest {
  @TempDir private Path directory = Path.of("");

  private List<String> prices(String code, String text, Map<String, String> titles)
      throws IOException {
    var store = new ProductCsv.Store(() -> ZoneOffset.UTC, new StoreCurrency(() -> code), false);
    return ProductCsv.read(Files.writeString(directory.resolve("f"), text), titles, 9, store)
        .items()
        .stream()
        .map(item -> item.price().toString())
        .toList();
  }

  private List<String> prices(String code, String... cells) throws IOException {
    StringBuilder text = new StringBuilder("name;price;quantity\n");
    for (int i = 0; i < cells.length; i++) {
      text.append("Toy ").append(i).append(';').append(cells[i]).append(";1\n");
    }
    return prices(code, text.toString(), Map.of());
  }

  @ParameterizedTest
  @DisplayName("An amount in the store's own currency is read, typed or in a file")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JPY | JPY 1990   | 1990.00
          JPY | ¥1,200     | 1200.00
          JPY | ￥1,200    | 1200.00
          JPY | 1,200円    | 1200.00
          JPY | 1200.00    | 1200.00
          CLP | $1.200     | 1200.00
          EUR | 19,90 €    | 19.90
          USD | US$19.90   | 19.90
          CAD | $19.90     | 19.90
          CAD | C$19.90    | 19.90
          BRL | R$ 19,90   | 19.90
          GBP | £19.90     | 19.90
          CHF | Fr. 19.90  | 19.90
          DKK | 19,90 kr.  | 19.90
          ISK | 1.200 kr   | 1200.00
          PLN | 19,90 zł   | 19.90
          CZK | 19 Kč      | 19.00
          HUF | 19 Ft      | 19.00
          TRY | ₺19,90     | 19.90
          CNY | 19.90元    | 19.90
          ''  | USD 19.90  | 19.90
          """)
  void ownCurrency(String code, String text, String amount) throws IOException {
    assertThat(prices(code, text)).containsExactly(amount);
    assertThat(NumberNotation.amount(text, new StoreCurrency(() -> code)))
        .isEqualByComparingTo(amount);
  }

  @ParameterizedTest
  @DisplayName("Another currency, a fraction of a yen, and a number with two meanings are refused")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JPY | USD 19.90 | not in the store's currency JPY
          JPY | $19       | not in the store's currency JPY
          EUR | £19       | not in the store's currency EUR
          EUR | 19 kr     | not in the store's currency EUR
          CAD | US$19     | not in the store's currency CAD
          USD | R$19      | not in the store's currency USD
          CNY | 19円      | not in the store's currency CNY
          JPY | 19.90     | has a fraction
          KRW | ₩19,5     | has a fraction
          JPY | 1.000     | can mean 1000 or 1,
          EUR | 1.200     | can mean 1200 or 1.2,
          EUR | 1.200 €   | can mean 1200 or 1.2,
          ''  | 1.200     | can mean 1200 or 1.2,
          """)
  void refused(String code, String text, String why) {
    assertThatThrownBy(() -> prices(code, text)).hasMessageContaining(why);
    assertThatThrownBy(() -> NumberNotation.amount(text, new StoreCurrency(() -> code)))
        .hasMessageContaining(why);
  }

  @Test
  @DisplayName("A file can write the store's currency in several ways")
  void severalSigns() throws IOException {
    assertThat(prices("EUR", "5 €", "EUR 6", "7")).containsExactly("5.00", "6.00", "7.00");
  }

  @Test
  @DisplayName("The title of the price, and a column with the currency, count like a sign")
  void currencyBesideThePrice() throws IOException {
    String titled = "name,Price (USD),quantity\nCap,12,1";
    Map<String, String> titles = Map.of("price", "Price (USD)");
    String column = "name,price,Currency,quantity\nCap,12,usd,1";

    assertThatThrownBy(() -> prices("JPY", titled, titles)).hasMessageContainingAll("USD", "JPY");
    assertThatThrownBy(() -> prices("JPY", column, Map.of())).hasMessageContainingAll("USD", "JPY");
    assertThat(prices("USD", titled, titles)).containsExactly("12.00");
    assertThat(prices("USD", column, Map.of())).containsExactly("12.00");
    assertThat(prices("JPY", column, Map.of("currency", ""))).containsExactly("12.00");
  }
}
