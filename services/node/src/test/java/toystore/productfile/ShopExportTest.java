package toystore.productfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Made-up files in the formats of Shopify and WooCommerce. */
class ShopExportTest {
  private static List<String> read(String text) throws IOException {
    return ProductCsv.read(new ByteArrayInputStream(text.getBytes(UTF_8)), "f").stream()
        .map(i -> i.name() + ": " + i.quantity() + " at " + i.price() + ", " + i.restock())
        .toList();
  }

  @ParameterizedTest
  @DisplayName("Shopify's variants become products, with its earlier and its present headers")
  @ValueSource(
      strings = {
        "Handle,Title,Body (HTML),Option1 Value,Option2 Value,Variant Inventory Qty,"
            + "Variant Inventory Policy,Variant Price,Image Src,Status",
        "URL handle,Title,Description,Option1 value,Option2 value,Inventory quantity,"
            + "Continue selling when out of stock,Price,Product image URL,Status"
      })
  void shopify(String header) throws IOException {
    String rows =
        """

        sock,,,Large,Red,-2,continue,6.50,,
        cap,Wool cap,"<p>Warm,
        ""soft""</p>",Default Title,,4,deny,12.00,a.jpg,active
        cap,,,,,,,,b.jpg,
        sock,Wool sock,,Small,Red,3,DENY,6.00,,Active
        sock,,,Huge,Red,,deny,7.00,,
        hat,Felt hat,,Small,,5,deny,30.00,,draft
        hat,,,Large,,5,deny,30.00,,
        """;

    assertThat(read(header + rows))
        .containsExactly(
            "Wool sock - Large / Red: 0 at 6.50, auto",
            "Wool cap: 4 at 12.00, never",
            "Wool sock - Small / Red: 3 at 6.00, never");
  }

  @ParameterizedTest
  @DisplayName("The 0 of a variant whose stock Shopify does not track is no stock figure")
  @ValueSource(
      strings = {
        "Handle,Title,Variant Inventory Tracker,Variant Inventory Qty,Variant Price",
        "URL handle,Title,Inventory tracker,Inventory quantity,Price"
      })
  void untrackedStock(String header, @TempDir Path directory) throws IOException {
    String text = header + "\na,Sold out,shopify,0,1\nb,Untracked,,0,1\nc,Counted,,3,1\n";

    ProductCsv.Content content =
        ProductCsv.read(Files.writeString(directory.resolve("f"), text), Map.of(), 9);

    assertThat(content.items()).map(ProductCsv.Item::name).containsExactly("Sold out", "Counted");
    assertThat(content.warnings()).anyMatch(line -> line.endsWith("no stock figure: 'Untracked'"));
    assertThat(read("Handle,Title,Variant Inventory Qty,Variant Price\na,No column,0,1"))
        .hasSize(1);
  }

  @Test
  @DisplayName("WooCommerce's variations become products, and their parents do not")
  void wooCommerce() throws IOException {
    String text =
        """
        ID,Type,SKU,Name,Published,Date sale price ends,Stock,Backorders allowed?,Sale price,\
        Regular price,Parent,Attribute 1 value(s),Attribute 2 value(s)
        1,"simple, virtual",,Salt &amp; pepper,1.0,,5,0.0,,8,,Red,
        2,variable,apron,Apron,1,,9,0,,,,"Red, Blue","S, L"
        3,variation,,"Apron - Red, S",1,,3,0,12,15,apron,Red,S
        4,variation,,Apron,1,2031-01-31 0:00:00,'-1,notify,12,15,apron,Blue,"L\\, long"
        5,variation,,"Apron - Red, L",1,,parent,0,,15,apron,Red,L
        6,variation,,"Apron - Blue, S",0,,2,0,,15,apron,Blue,S
        7,variation,,Bib - Red,1,,2,0,,4,id:8,Red,
        8,variable,,Bib,-1.0,,,0,,,,Red,
        9,grouped,,Kitchen set,1,,,0,,,,,
        10,simple,,Gift note,1,,,0,,1,,,
        11,simple,,Sample,1,,3,0,,,,,
        """;

    assertThat(read(text))
        .containsExactly(
            "Salt & pepper: 5 at 8.00, never",
            "Apron - Red, S: 3 at 12.00, never",
            "Apron - Blue, L, long: 0 at 15.00, auto");
  }

  @Test
  @DisplayName("The bad rows of an export are refused together, each with its product")
  void badRowsAreRefused() {
    String text =
        """
        Handle,Title,Option1 Value,Variant Inventory Qty,Variant Price
        cap,Cap,Default Title,many,12.00
        sock,,Large,2,6.00
        hat,Hat,Small,1,499.00,3
        ,Total,,77,88.00
        """;

    assertThatThrownBy(() -> read(text))
        .hasMessageContainingAll(
            "f:2: column 4 (quantity): 'many' is not a quantity",
            "(product 'Cap')",
            "f:3: the title is empty",
            "f:4: a row must have 5 columns",
            "f:5: 'Total' looks like a row of totals");
  }

  @ParameterizedTest
  @DisplayName("Shopify's files of a shop with several locations are refused with what helps")
  @ValueSource(
      strings = {
        "Handle,Title,Variant Price",
        "URL handle,Title,Price",
        "Handle,Title,Option1 Value,SKU,Location,Available,On hand",
        "Handle,Title,Option1 Value,SKU,HS Code,COO,Warehouse"
      })
  void missingStockIsExplained(String header) {
    assertThatThrownBy(() -> read(header + "\n"))
        .hasMessageContainingAll("f:1: ", "Shopify", "Products > Inventory", "column quantity")
        .hasMessageNotContaining("Variant Inventory Qty");
  }

  @Test
  @DisplayName("A column quantity gives a Shopify export its stock")
  void addedStockIsRead() throws IOException {
    assertThat(read("URL handle,Title,Price,quantity\ncap,Cap,12.00,7\n"))
        .singleElement()
        .asString()
        .startsWith("Cap: 7 at 12.00");
  }

  @Test
  @DisplayName("A file with the store's own columns is no export, whatever other columns it has")
  void ownColumnsComeFirst() {
    assertThatThrownBy(() -> read("Type,name,price,quantity,Regular price,Stock\nsimple,A,,1,2,3"))
        .hasMessageContaining("column 3 (price)");
  }
}
