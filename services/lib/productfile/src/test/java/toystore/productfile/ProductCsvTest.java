package toystore.productfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.protocol.api.Price;
import toystore.settings.ConfigException;

class ProductCsvTest {
  @TempDir private Path directory = Path.of("");

  private Path file(String text) throws IOException {
    return Files.writeString(directory.resolve("mine.csv"), text, UTF_8);
  }

  @Test
  @DisplayName("Products are read in the order of the file")
  void productsAreReadInOrder() throws IOException {
    Path file = file("name,price,quantity\nTux,15.99,100\n\"Fox, red\", 12.5 , 0\n");

    assertThat(ProductCsv.read(file, UTC))
        .containsExactly(
            new ProductCsv.Item("Tux", new Price(1599), 100),
            new ProductCsv.Item("Fox, red", new Price(1250), 0));
  }

  @ParameterizedTest
  @DisplayName("The dialects of spreadsheets are accepted")
  @ValueSource(
      strings = {
        "name,price,quantity\nTux,15.99,100\nBär,1.5,7\n",
        "name,price,quantity\nTux,15.99,100\nBär,1.5,7",
        "name,price,quantity\nTux,15.99,100\nBär,1.5,7\n\n",
        "name,price,quantity\nTux,15.99,100\n\n  \nBär,1.5,7\n \n\n",
        "name,price,quantity\r\nTux,15.99,100\r\nBär,1.5,7\r\n\r\n",
        "name,price,quantity\rTux,15.99,100\rBär,1.5,7\r",
        "\ufeffname,price,quantity\r\nTux,15.99,100\r\nBär,1.5,7\r\n",
        "name;price;quantity\nTux;15,99;100\nBär;1,5;7\n",
        "\ufeffname;price;quantity\r\nTux;15,99;100\r\nBär;1,50;7\r\n",
        "\"name\";\"price\";\"quantity\"\n\"Tux\";15,99;100\n\"Bär\";1,5;7\n",
        "\n\nname;price;quantity\nTux;15,99;100\nBär;1,5;7\n",
        "name\tprice\tquantity\nTux\t15.99\t100\nBär\t1.5\t7\n",
        "Name, Price ,QUANTITY\n Tux , 15.99 , 100 \n\u00a0Bär,1.5,7\n",
        "name,price,quantity\n\"Tux\",\"15,99\",\"100\"\nBa\u0308r,\"1,5\",7\n",
      })
  void dialectsAreAccepted(String text) throws IOException {
    assertThat(ProductCsv.read(file(text), UTC))
        .containsExactly(
            new ProductCsv.Item("Tux", new Price(1599), 100),
            new ProductCsv.Item("Bär", new Price(150), 7));
  }

  @Test
  @DisplayName("A file in UTF-16, which some spreadsheets write, is accepted")
  void utf16IsAccepted() throws IOException {
    Path file = directory.resolve("mine.csv");
    var _ = Files.writeString(file, "\ufeffname\tprice\tquantity\r\nBär\t1,5\t7\r\n", UTF_16LE);

    assertThat(ProductCsv.read(file, UTC))
        .containsExactly(new ProductCsv.Item("Bär", new Price(150), 7));
  }

  @Test
  @DisplayName("A file in another encoding, and a workbook, are rejected with the way out")
  void otherBytesAreRejected() throws IOException {
    Path file = directory.resolve("mine.csv");
    for (String bytes : List.of("name,price,quantity\nBär,1,2\n", "PK\3\4\355\375", "\377\376n")) {
      var _ = Files.writeString(file, bytes, ISO_8859_1);

      assertThatThrownBy(() -> ProductCsv.read(file, UTC))
          .isInstanceOf(ConfigException.class)
          .hasMessage(file + ": the content is not UTF-8 text; save the file as CSV in UTF-8");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("A file with more than 100,000 products is rejected")
  void tooManyProductsAreRejected() throws IOException {
    StringBuilder text = new StringBuilder("name,price,quantity\n");
    for (int i = 0; i < ProductCsv.MAX_PRODUCTS; i++) {
      text.append("Toy ").append(i).append(",1.99,5\n");
    }
    assertThat(ProductCsv.read(file(text.toString()), UTC)).hasSize(100_000);

    Path file = file(text.append("one more,1,1\n").toString());
    assertThatThrownBy(() -> ProductCsv.read(file, UTC))
        .isInstanceOf(ConfigException.class)
        .hasMessage(file + ":100002: a store can have at most 100000 products");
  }

  @Test
  @DisplayName(
      "The catalog can start without products, but a seller's file without any is a mistake")
  void fileWithoutProducts(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("none.csv"), ProductCsv.text(List.of()));

    assertThat(ProductCsv.read(file, UTC)).isEmpty();
    assertThatThrownBy(() ->
            ProductCsv.read(file, Map.of(), 1, ProductCsv.Store.in(UTC)).firstProducts("none.csv"))
        .hasMessageContaining("there are no products; --empty starts a store without any");
  }

  @ParameterizedTest
  @DisplayName("An error names the file, the line, the column and the problem")
  @CsvSource(
      delimiter = '|',
      value = {
        "name,price\\nTux,1\\n | 1 | the first line must be name,price,quantity",
        "Tux,15.99,100\\n | 1 | the first line must be name,price,quantity",
        "name,price,quantity\\nTux,1,2\\nFox,1\\n | 3 | a row must have 3 columns, not 2",
        "name,price,quantity\\nTux,1,2,3\\n | 2 | a row must have 3 columns, not 4",
        "name,price,quantity\\nTux,1,2\\n\\nFox,1\\n | 4 | a row must have 3 columns, not 2",
        "name,price,quantity\\n"
            + "Tux,15,99,2\\n"
            + " | 2 | not 4; put a value that contains a separator in quotation",
        "name;price;quantity\\n"
            + "Tux;1,599;2\\n"
            + " | 2 | column 2 (price): '1,599' can mean 1599 or 1.599",
        "name,price,quantity\\n"
            + "Tux,15.99 each,2\\n"
            + " | 2 | column 2 (price): '15.99 each' is not a price; a price looks like 15.99",
        "name,price,quantity\\nTux,,2\\n | 2 | column 2 (price): '' is not a price",
        "name,price,quantity\\n.,1,2\\n | 2 | column 1 (name): name must not be '.'",
        "name,price,quantity\\nTux,1,2\\n..,1,2\\n | 3 | column 1 (name): name must not be '..'",
        "name,price,quantity\\n"
            + "Tux,1,2\\n"
            + "\\n"
            + "tux,1,2\\n"
            + " | 4 | column 1 (name): 'tux' is listed twice, first in line 2",
        "name,price,quantity\\n"
            + "Bär,1,2\\n"
            + "Ba\u0308r,1,2\\n"
            + " | 3 | column 1 (name): 'Bär' is listed twice",
        "name,price,quantity\\n\"T\"ux,1,2\\n | 2 | text follows a closing quotation mark",
        "name:price:quantity\\n | 1 | the first line must be name,price,quantity",
        "name,price,quantity\\nTux,cheap,2\\n | 2 | column 2 (price): 'cheap' is not a price",
        "name,price,quantity\\nTux,0.999,2\\n | 2 | at most two decimal places",
        "name,price,quantity\\n"
            + "Tux,-1,2\\n"
            + " | 2 | column 2 (price): price must be from 0 to 10000000",
        "name,price,quantity\\n"
            + "Tux,1e999999999,2\\n"
            + " | 2 | column 2 (price): price must be from 0 to 10000000",
        "name,price,quantity\\nTux,1,some\\n | 2 | column 3 (quantity): 'some' is not a quantity",
        "name,price,quantity\\nTux,1,1.5\\n | 2 | column 3 (quantity): '1.5' is not a quantity",
        "name,price,quantity\\n"
            + "Tux,1,-1\\n"
            + " | 2 | column 3 (quantity): quantity must be from 0 to 1000000000",
        "name,price,quantity\\n"
            + "Tux,1,1000000001\\n"
            + " | 2 | column 3 (quantity): quantity must be from 0 to 1000000000",
        "name,price,quantity\\n,1,1\\n | 2 | column 1 (name): name must have 1 to 64 characters",
        "name,price,quantity\\n"
            + "T\\u0007x,1,1\\n"
            + " | 2 | column 1 (name): name must not contain control characters",
        "name,price,quantity\\n"
            + "Tux,1,2\\n"
            + "Fox,1,2\\n"
            + "Tux,3,4\\n"
            + " | 4 | column 1 (name): 'Tux' is listed twice",
      })
  void errorNamesFileAndLine(String text, int line, String message) throws IOException {
    Path file = file(text.replace("\\n", "\n").replace("\\u0007", "\u0007"));

    assertThatThrownBy(() -> ProductCsv.read(file, UTC))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(file + ":" + line + ": ")
        .hasMessageContaining(message);
  }

  @Test
  @DisplayName("A quote that is never closed is rejected, and the error names the line")
  void unclosedQuoteIsRejectedWithLine() throws IOException {
    Path file = file("name,price,quantity\nTux,1,2\n\"Fox,1,2\n");

    assertThatThrownBy(() -> ProductCsv.read(file, UTC))
        .isInstanceOf(ConfigException.class)
        .message()
        .matches(Pattern.quote(file.toString()) + ":[34]: a quotation mark is not closed");
  }

  @Test
  @DisplayName("An empty file is rejected")
  void emptyFileIsRejected() throws IOException {
    Path file = file("");

    assertThatThrownBy(() -> ProductCsv.read(file, UTC))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(file.toString());
  }

  @Test
  @DisplayName("The error for a missing file mentions the file")
  void missingFileIsNamed() {
    Path file = directory.resolve("none.csv");

    assertThatThrownBy(() -> ProductCsv.read(file, UTC))
        .isInstanceOf(ConfigException.class)
        .hasMessage(file + ": there is no such file");
  }
}
