package toystore.toyctl.cli.order;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.toyctl.cli.context.CommandContext;

/** The option {@code --proof} of the commands that change an order by its number. */
public final class ProofOption {
  @Option(
      names = "--proof",
      paramLabel = "PROOF",
      description =
          "Refuse unless the order has this proof. After a restore, its number can name another"
              + " order (default: the proof of the order that has the number now).")
  private @Nullable String given;

  /**
   * The proof to send, and what a user must do if the outcome is not known.
   *
   * @param proof null if the store has not told it, as for an archived order
   */
  public record Meant(@Nullable String proof, String howToRepeat) {}

  /** Reads the proof unless it is given, so that a repetition cannot hit another order. */
  public Meant of(CommandContext context, long order, KeyOption key) throws InterruptedException {
    String howToRepeat = key.howToRepeat();
    if (given != null) {
      return new Meant(given, howToRepeat);
    }
    var read = context.store().ifKnown(context.timeout(), sales -> sales.order(order));
    String proof = read == null ? null : read.proof();
    return new Meant(proof, howToRepeat + (proof == null ? "" : " --proof " + proof));
  }
}
