package toystore.toyctl.cli.context;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.config.ProductCsv;
import toystore.protocol.api.Price;
import toystore.protocol.api.RestockPolicy;

class ProductRoundTripTest {
  @Test
  @DisplayName(
      "Exported products have no cell that is a formula, and are imported with their rules")
  void textStaysText() throws IOException {
    List<ProductCsv.Item> items =
        Stream.of("=1+1", "'=1+1", "'Tux", "-2", "+a", "@b", "a;=1;b", "a;'=1", "a; \"-1;+", "a;'b")
            .map(name -> new ProductCsv.Item(name, new Price(5), 1, RestockPolicy.NEVER, 4L))
            .toList();

    String csv = DataText.csv(items, true);

    assertThat(csv).doesNotContainPattern("(?m)(^|;)[\" ]*[-=+@]");
    assertThat(ProductCsv.read(new ByteArrayInputStream(csv.getBytes(UTF_8)), "file"))
        .isEqualTo(items);
  }
}
