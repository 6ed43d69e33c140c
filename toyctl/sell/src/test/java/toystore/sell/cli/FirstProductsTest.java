package toystore.sell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

  @ParameterizedTest
  @CsvSource({
    "'Cap,USD 19,5,', not in the store's currency JPY",
    "'Cap,19.90,5,', has a fraction",
    "'Cap,19,5,2099-05-11', future date",
    "'Cap,19,unlimited,', needs a pool that counts"
  })
  @DisplayName("A file that a new store refuses lets an existing store start, which ignores it")
  void existingStoreStarts(String row, String why) throws IOException {
    Path file = Files.writeString(directory.resolve("toys.csv"), "name,price,quantity,Go\n" + row);
    String[] up = {"up", "--config=" + config("currency: JPY"), "--catalog=" + file};

    assertThat(cli.run(up).exitedWith(ExitCode.USAGE).err()).contains(why);
    Files.createDirectories(cli.data.resolve("catalog"));
    assertThat(cli.succeeds(up).err()).contains("ignores --catalog");
  }
}
