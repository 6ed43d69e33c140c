package toystore.toyctl.cli.order;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --customer} of the commands that buy. */
public final class CustomerOption {
  @Option(
      names = "--customer",
      paramLabel = "TEXT",
      description = "The buyer. A product with a limit needs one.")
  private @Nullable String customer;

  public @Nullable String value() {
    return customer;
  }
}
