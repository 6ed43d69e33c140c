package toystore.toyctl.cli.order;

import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.internal.http.ApiException;
import toystore.internal.id.Uuids;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/** The option {@code --key}, which sets the idempotency key of a command that changes the store. */
public final class KeyOption {
  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Idempotency-Key. Several requests with the same key have one effect (default: a new key).")
  private @Nullable String given;

  private final String fresh = UUID.randomUUID().toString();

  public String value() {
    return given == null ? fresh : checked(given);
  }

  /**
   * Returns the advice to show if the outcome of the command is unknown: repeat it with the same
   * key.
   */
  public String howToRepeat() {
    return "repeat the command with --key " + ShellWord.quoted(value());
  }

  // A key that no front end would accept is a usage error.
  private static String checked(String key) {
    try {
      var _ = Uuids.fromIdempotencyKey(key);
      return key;
    } catch (ApiException e) {
      throw new ToyctlException(
          ExitCode.USAGE, "--key", String.valueOf(e.getMessage()), "toyctl buy --help", e);
    }
  }
}
