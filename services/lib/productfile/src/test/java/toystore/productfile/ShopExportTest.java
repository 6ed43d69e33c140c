package toystore.productfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Made-up files in the formats of Shopify and WooCommerce. */
class ShopExportTest {
  /** The header and three batches of two rows. The later batches have added columns. */
  private static final String BATCHES =
      """
      ID,Type,Name,Stock,Regular price,Parent,Meta: _note,Attribute 1 name,Attribute 1 value(s),Download 1 URL
      1,simple,Mug,5,12.50,
      2,simple,Cup,4,9,
      3,variable,Scarf,,,,soft,Colour,"Red, Tan"
      4,variation,Scarf,3,20,id:3,,Colour,Red
      5,variation,Scarf,2,21,id:3,,Colour,Tan,
      6,"simple, downloadable, virtual",Pattern,7,3,,,,,a.pdf
      """;

  @TempDir private Path directory = Path.of("");

  private List<String> warnings(String text, Map<String, String> titles) throws IOException {
    Path file = Files.writeString(directory.resolve("f"), text);
    return ProductCsv.read(file, titles, ProductCsv.MAX_QUANTITY, ProductCsv.Store.in(UTC))
        .warnings();
  }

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
            "Wool sock - Large / Red: 0 at 6.50, null",
            "Wool cap: 4 at 12.00, never",
            "Wool sock - Small / Red: 3 at 6.00, never");
  }

  @ParameterizedTest
  @DisplayName(
      "Nothing refills because Shopify sells it whatever its figure, and the warnings name it")
  @ValueSource(
      strings = {
        "Handle,Title,Variant Inventory Tracker,Variant Inventory Qty,Variant Inventory Policy,Variant Price",
        "URL handle,Title,Inventory tracker,Inventory quantity,Continue selling when out of stock,Price"
      })
  void untrackedStock(String header) throws IOException {
    String rows =
        """

        a,Gone,shopify,0,deny,1
        b,Oversold,shopify,-1,deny,1
        c,Zero,,0,deny,1
        d,Below,,-2,deny,1
        e,Stale,,1,deny,1
        f,Blank,,,,1
        g,Ordered,shopify,0,CONTINUE,1
        h,Few,shipwire,3,TRUE,1
        """;

    assertThat(read(header + rows))
        .containsExactly(
            "Gone: 0 at 1.00, never",
            "Oversold: 0 at 1.00, never",
            "Zero: 1000000 at 1.00, never",
            "Below: 1000000 at 1.00, never",
            "Stale: 1000000 at 1.00, never",
            "Blank: 1000000 at 1.00, null",
            "Ordered: 0 at 1.00, null",
            "Few: 3 at 1.00, null");
    assertThat(warnings(header + rows, Map.of()))
        .anyMatch(line -> line.endsWith("track their stock: 'Zero'; 'Below'; 'Stale'; 'Blank'"))
        .anyMatch(
            line -> line.contains("beyond their stock") && line.endsWith(": 'Ordered'; 'Few'"));
    assertThat(read("Handle,Title,Variant Inventory Qty,Variant Price\na,No column,0,1"))
        .containsExactly("No column: 0 at 1.00, null");
  }

  @Test
  @DisplayName("The seller's own figure or rule limits an item that the shop does not track")
  void ownColumnsLimitUntrackedStock() throws IOException {
    String header = "Handle,Title,Variant Price,Variant Inventory Tracker,";

    assertThat(read(header + "Variant Inventory Policy,quantity\na,A,1,,deny,0\nb,B,1,,deny,"))
        .containsExactly("A: 0 at 1.00, never", "B: 1000000 at 1.00, never");
    assertThat(read(header + "Variant Inventory Qty,restock\na,A,1,,4,never\nb,B,1,,4,"))
        .containsExactly("A: 4 at 1.00, never", "B: 1000000 at 1.00, null");
  }

  @Test
  @DisplayName("Without a figure, WooCommerce's status decides, but a shared stock stays a limit")
  void untrackedInWooCommerce() throws IOException {
    String text =
        """
        ID,Type,Name,In stock?,Stock,Backorders allowed?,Regular price,Parent
        1,simple,Song,1,,0,1,
        2,simple,Ordered,backorder,,0,1,
        3,simple,Gone,0,,1,1,
        4,external,Elsewhere,1,,0,1,
        5,variable,Shirt,1,,0,,
        6,variation,Shirt - S,1,,0,1,id:5
        7,variable,Print,1,9,0,,
        8,variation,Print - Framed,1,,1,1,id:7
        9,variation,Print - Rolled,1,parent,0,1,id:7
        10,variation,Orphan,1,,0,1,id:99
        11,variable,Tea,backorder,0,notify,,
        12,variation,Tea - Tin,backorder,parent,0,1,id:11
        """;

    assertThat(read(text))
        .containsExactly(
            "Song: 1000000 at 1.00, never",
            "Ordered: 1000000 at 1.00, never",
            "Gone: 0 at 1.00, never",
            "Shirt - S: 1000000 at 1.00, never",
            "Tea - Tin: 1000000 at 1.00, never");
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
            "Apron - Blue, L, long: 0 at 15.00, null");
  }

  @Test
  @DisplayName("The earlier batches of WooCommerce may lack the columns that later ones have added")
  void earlierBatchesAreShorter() throws IOException {
    assertThat(read(BATCHES))
        .containsExactly(
            "Mug: 5 at 12.50, null",
            "Cup: 4 at 9.00, null",
            "Scarf - Red: 3 at 20.00, null",
            "Scarf - Tan: 2 at 21.00, null",
            "Pattern: 7 at 3.00, null");
  }

  @Test
  @DisplayName("An export is refused wherever it is cut off, unless its last row has all cells")
  void cutOffExportIsRefused() {
    int firstRow = BATCHES.indexOf('\n') + 1;
    int lastBatch = BATCHES.indexOf("Tan,\n") + "Tan,".length();
    for (int end = firstRow + 1; end <= BATCHES.lastIndexOf(','); end++) {
      String text = BATCHES.substring(0, end);
      if (text.strip().length() != lastBatch) {
        assertThatThrownBy(() -> read(text), text)
            .hasMessageFindingMatch("is cut off|a quotation mark is not closed");
      }
    }
  }

  @ParameterizedTest
  @DisplayName("A short row is refused unless a batch of WooCommerce explains it")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Mug,5,12.50,        | Mug,5,12,50,         | 2 | 7
          Cup,4,9,            | Cup,4,1,900,         | 3 | 7
          Cup,4,9,            | Cup,49,              | 3 | 5
          3,20,id:3           | 320,id:3             | 5 | 8
          ,Tan,               | ,Tan,/7,simple,A,1,1,/8,simple,B,1,1, | 7 | 6
          Meta: _note         | Sale price           | 2 | 6
          Download 1 URL      | restock              | 4 | 9
          """)
  void damagedRowIsRefused(String intact, String damaged, int line, int cells) {
    String text = BATCHES.replace(intact, damaged.replace('/', '\n'));

    assertThatThrownBy(() -> read(text))
        .hasMessageContaining("f:" + line + ": a row must have 10 columns, not " + cells + "; ");
  }

  @ParameterizedTest
  @DisplayName("Only WooCommerce has short rows, whatever the columns of another file are called")
  @ValueSource(strings = {"name,price,quantity,x", "Title,Variant Price,quantity,Handle"})
  void otherFilesNeedAllCells(String header) {
    assertThatThrownBy(() -> read(header + ",Meta: a\nA,1,2,a\nB,1,5,b\nC,1,2,c,d"))
        .hasMessageContaining("f:2: a row must have 5 columns, not 4");
  }

  @ParameterizedTest
  @DisplayName("Only auto in an added column restock makes a product refill")
  @ValueSource(
      strings = {
        "Handle,Title,Variant Price,Variant Inventory Qty,Variant Inventory Policy,restock",
        "Type,Name,Regular price,Stock,Backorders allowed?,restock"
      })
  void emptyOwnRule(String header) throws IOException {
    String rows =
        "\na,Stops,1,2,no,\nb,Goes on,1,0,yes,\nc,Few,1,3,yes,\nd,Own,1,0,yes,never\ne,Chosen,1,0,no,auto";

    assertThat(read(header + rows))
        .containsExactly(
            "Stops: 2 at 1.00, never",
            "Goes on: 0 at 1.00, null",
            "Few: 3 at 1.00, null",
            "Own: 0 at 1.00, never",
            "Chosen: 0 at 1.00, auto");
  }

  @ParameterizedTest
  @DisplayName("Each kind of WooCommerce's products is read or named, whoever gave the figures")
  @ValueSource(strings = {"Stock", "quantity"})
  void kindsOfWooCommerce(String stock) throws IOException {
    String text =
        """
        ID,Type,Name,Published,In stock?,%s,Sale price,Regular price,Parent,Sold individually?
        1,external,Link,1,1,4,1,2,,1
        2,grouped,Set,-1,1,,,,,0
        3,simple,Part,1,1,4,,2,id:2,0
        4,variable,Coat,1,1,9,,,,0
        5.0,variable,Hat,0,1,,,,,0
        6,variation,Hat - S,1,1,4,1,2,id:5,0
        7,simple,Pending,2,1,4,,2,,0
        8,simple,Draft,'-1,1,4,,2,,0
        9,"simple, virtual",Gone,1,0,,1,2,,0
        """
            .formatted(stock);

    assertThat(read(text)).containsExactly("Part: 4 at 2.00, null", "Gone: 0 at 1.00, never");
    assertThat(warnings(text, Map.of()).stream().skip(1))
        .containsExactlyInAnyOrder(
            "left out, because they are sold by another shop: 'Link'",
            "left out, because the file has none of their variations: 'Coat'",
            "left out, because they are not published: 'Hat - S'; 'Pending'; 'Draft'",
            "read as sold out, because they are marked so: 'Gone'",
            "the sale price is read instead of the regular price: 'Gone'");
  }

  @Test
  @DisplayName("Drafts are left out also if --columns names the price and the quantity")
  void exportWithNamedColumns() throws IOException {
    String text = "Type,Name,Published,Stock,Regular price\nsimple,Draft,-1,4,2";

    assertThat(warnings(text, Map.of("price", "Regular price", "quantity", "Stock")))
        .anyMatch(line -> line.endsWith("not published: 'Draft'"));
  }

  @Test
  @DisplayName(
      "Long names and equal titles become names that are valid, unique and always the same")
  void namesFitTheStore() throws IOException {
    String text =
        """
        Handle,Title,Option1 Value,Variant Inventory Qty,Variant Price,Status
        cap-1,Cap,S,1,2,active
        cap-1,,L,1,2,
        cap,CAP,S,1,1,active
        a-cap,Cap,L,1,9,draft
        scarf,"Scarf of merino wool, knitted by hand",Red with a fringe at both of its ends,1,3,active
        scarf,,Tan with a fringe at both of its ends,1,3,
        """;

    assertThat(read(text))
        .containsExactly(
            "Cap - S (cap-1): 1 at 2.00, null",
            "Cap - L: 1 at 2.00, null",
            "CAP - S: 1 at 1.00, null",
            "Scarf of merino wool, knit...fringe at both of its ends 3a176e3f: 1 at 3.00, null",
            "Scarf of merino wool, knit...fringe at both of its ends 94e1b14f: 1 at 3.00, null");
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

  @ParameterizedTest
  @DisplayName("A warning names each product that the shop hides, and that goes on sale here")
  @ValueSource(
      strings = {
        """
        Handle,Title,Published,Option1 Value,Variant Inventory Qty,Variant Price,Status
        a,Shown,TRUE,,1,1,active
        b,Staff,FALSE,S,1,1,active
        b,,,L,1,1,
        c,Secret,true,,1,1,unlisted
        d,Draft,false,,1,1,draft\
        """,
        """
        URL handle,Title,Published on online store,Option1 value,Inventory quantity,Price,Status
        a,Shown,,,1,1,Active
        b,Staff,false,S,1,1,Active
        b,,,L,1,1,
        c,Secret,0,,1,1,Active
        d,No price,false,,1,,Active\
        """,
        """
        ID,Type,Name,Visibility in catalog,Stock,Regular price,Parent
        1,simple,Shown,search,1,1,
        2,variable,Staff,hidden,,,
        3,variation,Staff - S,visible,1,1,id:2
        4,variation,Staff - L,visible,1,1,id:2
        5,simple,Secret,Hidden,1,1,\
        """
      })
  void hiddenProducts(String text) throws IOException {
    assertThat(read(text)).hasSize(4);
    assertThat(warnings(text, Map.of()))
        .filteredOn(line -> line.contains("hides"))
        .singleElement()
        .asString()
        .endsWith(": 'Staff - S'; 'Staff - L'; 'Secret'");
  }
}
