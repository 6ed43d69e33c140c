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
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.util.DefaultTimeZone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import toystore.protocol.api.Seller;
import toystore.toyctl.cli.CliHarness;
import toystore.toyctl.cli.FakeServer.Reply;
import toystore.toyctl.cli.FakeServer.Request;
import toystore.toyctl.cluster.ExitCode;

/** A seller in New York types times for a store that has no zone. */
@Isolated
@DefaultTimeZone("America/New_York")
class TypedTimesTest {
  private static final String ADD = "pool add Hall --quantity 3 --opens-at 2099-01-08T10:00";

  @TempDir private Path directory = Path.of("");
  private final List<String> writes = new CopyOnWriteArrayList<>();

  private Reply answer(Request request) {
    if (request.method().equals("POST")) {
      writes.add(request.path());
    }
    return request.path().equals("/seller")
        ? Reply.data(new Seller(null, "UTC"))
        : Reply.problem(404, "not found");
  }

  private CliHarness.Result run(String command) throws IOException {
    return CliHarness.runAgainst(this::answer, directory, command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ADD,
        "pool set Hall --starts-at 2099-01-08T10:00",
        "product add Shirt --price 1 --quantity 3 --closes-at 2099-01-08T10:00",
        "product set Shirt --opens-at 2099-01-08T10:00",
        "product import FILE"
      })
  @DisplayName("Each command refuses a time without an offset, and changes nothing")
  void refusesLocalTimes(String command) throws IOException {
    String rows = "name,price,quantity,opens_at\nShirt,45,3,2099-01-08T10:00\n";
    Path file = Files.writeString(directory.resolve("drop.csv"), rows);

    CliHarness.Result result = run(command.replace("FILE", file.toString()));

    assertThat(result.exitedWith(ExitCode.USAGE).err()).contains("add an offset", "set zone");
    assertThat(writes).isEmpty();
  }

  @Test
  @DisplayName("Both ways out of the refusal let the command send its change")
  void takesOffsetsAndChosenUtc() throws IOException {
    Path settings = Files.writeString(directory.resolve("utc.yaml"), "zone: UTC");

    var _ = run(ADD + "-05:00");
    var _ = run(ADD + " --config=" + settings);

    assertThat(writes).containsExactly("/product-changes", "/product-changes");
  }
}
