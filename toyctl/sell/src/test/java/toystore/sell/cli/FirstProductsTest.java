package toystore.sell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.toyctl.cli.FakeNodesFixture;
import toystore.toyctl.cluster.ExitCode;

/** The product file of {@code up}. */
class FirstProductsTest extends FakeNodesFixture {
  @Test
  @DisplayName("If the product file is invalid, up starts nothing")
  void invalidCatalogPreventsTheStart() throws IOException {
    Path catalog = directory.resolve("toys.csv");
    Files.writeString(catalog, "name,price,quantity\nTux,15.99,100\nTux,1.00,5\n");

    assertThat(cli.run("up", "--catalog", catalog.toString()).exitedWith(ExitCode.USAGE).err())
        .contains(catalog + ":3: ")
        .contains("Tux");
    assertThat(cli.data).doesNotExist();
  }
}
