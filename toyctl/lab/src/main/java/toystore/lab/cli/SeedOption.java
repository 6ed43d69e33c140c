package toystore.lab.cli;

import java.util.Random;
import picocli.CommandLine.Option;

/** The option {@code --seed} of the commands that make random choices. */
public final class SeedOption {
  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed of the random choices; the same seed repeats the choices (default: random).")
  private long seed = new Random().nextInt(1_000_000_000);

  public long value() {
    return seed;
  }
}
