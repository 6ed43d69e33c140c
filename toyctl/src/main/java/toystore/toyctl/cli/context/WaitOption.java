package toystore.toyctl.cli.context;

import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import toystore.db.log.patience.Patience;
import toystore.internal.time.Deadline;

/** The option {@code --wait-timeout}. Each command has its own default and its own help for it. */
@Command
public final class WaitOption {
  private final OptionSpec option;

  /**
   * Creates the option with the help text and the default of one command.
   *
   * @param until the condition that the command waits for, such as "the node is ready"
   */
  public WaitOption(String until, int defaultSeconds) {
    option =
        OptionSpec.builder("--wait-timeout")
            .paramLabel("SECONDS")
            .type(Duration.class)
            .converters(new SecondsConverter())
            .initialValue(Duration.ofSeconds(defaultSeconds))
            .description(
                "How long to wait until "
                    + until
                    + " (default: "
                    + defaultSeconds
                    + ", and longer on a crowded machine).")
            .build();
  }

  @Spec
  void addTo(CommandSpec mixin) {
    mixin.addOption(option);
  }

  public Duration limit() {
    Duration limit = option.getValue();
    // A limit that the user gave is used as it is, but the default limit grows on an overloaded
    // machine. The class Patience computes how much time to add to a timeout under the current
    // load: about one second for every three to four surplus runnable threads per core. Here that
    // time serves only as a measure of the load. With one whole second, the limit is three times
    // the default, with two seconds five times, and so on.
    return option.originalStringValues().isEmpty()
        ? limit.multipliedBy(1 + 2 * Patience.ofThisMachine().stretch(Duration.ZERO).toSeconds())
        : limit;
  }

  /** Returns the deadline for a wait that begins now. */
  public Deadline deadline() {
    return Deadline.in(limit());
  }
}
