package toystore.sell.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.cluster.ExitCode;

/** A seller types amounts for a store that sells in yen, on a host that lacks its settings. */
class TypedAmountsTest {
  @TempDir private Path directory = Path.of("");
  private final List<String> writes = new CopyOnWriteArrayList<>();

  private Reply answer(Request request) {
    if (request.method().equals("POST")) {
      writes.add(request.text());
    }
    return request.path().equals("/seller")
        ? Reply.data(new Seller("JPY", "UTC"))
        : Reply.problem(404, "not found");
  }

  private CliHarness.Result run(String command, String amount) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("f"), "name;price;quantity\nCap;%s;3".formatted(amount));
    return CliHarness.runAgainst(
        this::answer,
        directory,
        command.replace("AMOUNT", amount).replace("FILE", file.toString()));
  }

  private String refusal(String command, String amount) throws IOException {
    return run(command, amount).exitedWith(ExitCode.USAGE).err();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "product add Cap --price AMOUNT --quantity 3",
        "product price Cap AMOUNT",
        "product import FILE",
        "checkout create Cap 1 --expected-total AMOUNT",
        "order cancel 1 0 --amount AMOUNT",
        "order exchange 1 Cap 1 --units 1 --expected-difference AMOUNT",
        "pool call-off Hall --yes --refund Pass=AMOUNT"
      })
  @DisplayName("Each command refuses dollars, a fraction of a yen, and a number with two meanings")
  void refused(String command) throws IOException {
    assertThat(refusal(command, "USD19")).contains("'USD19' is not in the store's currency JPY");
    assertThat(refusal(command, "19.90")).contains("'19.90' has a fraction");
    assertThat(refusal(command, "1.000")).contains("'1.000' can mean 1000 or 1,");
    assertThat(writes).isEmpty();
  }

  @Test
  @DisplayName("An amount with the sign of the yen is sent as a bare number")
  void ownCurrency() throws IOException {
    var _ = run("product price Cap AMOUNT", "¥1,200");

    assertThat(writes).singleElement().asString().containsPattern("\"price\":1200\\.00[,}]");
  }
}
