package toystore.toyctl.cluster;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.client.internal.StoreResult;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;

/**
 * Turns a failed request into the message, the hint and the exit code of a command.
 *
 * @param frontEnds the addresses that the client has tried
 * @param obstacle says what the store lacks after it has not served a request, or returns null
 */
public record StoreErrors(List<String> frontEnds, Supplier<@Nullable String> obstacle) {
  static final int WRONG_ARGUMENT = 400;
  private static final int NOT_FOUND = 404;

  /** What a request is about, and the commands that help if the store refuses it. */
  public enum Topic {
    PRODUCT("toyctl product list", "toyctl product list", "toyctl product --help"),
    POOL("toyctl pool list", "toyctl pool list", "toyctl pool --help"),

    /** A pool cannot be retired while products use it. */
    RETIRING_POOL("toyctl product list", "toyctl product list", "toyctl pool --help"),
    ORDER("toyctl order list", "toyctl archive check", "toyctl --help"),
    PURCHASE("toyctl order list", "toyctl product list", "toyctl buy --help"),
    OTHER("toyctl order list", "toyctl product list", "toyctl --help");

    private final String ifMissing;
    private final String ifConflicting;
    private final String ifWrong;

    Topic(String ifMissing, String ifConflicting, String ifWrong) {
      this.ifMissing = ifMissing;
      this.ifConflicting = ifConflicting;
      this.ifWrong = ifWrong;
    }

    public String remedy(int status) {
      return switch (status) {
        case NOT_FOUND -> ifMissing;
        case 409, 410 -> ifConflicting;
        case WRONG_ARGUMENT -> ifWrong;
        default -> "toyctl status";
      };
    }
  }

  /** Whether the store has stopped its sales. */
  public static boolean isStop(StoreResult.Failed<?> failed) {
    return failed instanceof StoreResult.Refused<?> refused
        && refused.status() == WentBack.REFUSAL.code()
        && WentBack.CODE.equals(refused.error().path("requested").stringValue(null));
  }

  /** The error of a command that meets a store which has stopped its sales. */
  public static ToyctlException stopped() {
    return new ToyctlException(ExitCode.NO_QUORUM, "nobody can buy", WentBack.WHY, "toyctl status");
  }

  /** The error of a write that has got no answer, although the store may have received it. */
  public ToyctlException undecided(
      String what, String write, StoreResult.Failed<?> last, Deadline deadline, String remedy) {
    String why = "no answer within " + deadline.inWords() + details(last);
    return new ToyctlException(
        ExitCode.TIMED_OUT, what, why + "; the " + write + " may still happen", remedy);
  }

  /** What follows the words "no answer". A mere timeout would only repeat them. */
  String details(StoreResult.Failed<?> failed) {
    boolean onlyTimedOut =
        failed instanceof StoreResult.Unanswered<?>(_, StoreResult.Reason reason, IOException cause)
            && reason == StoreResult.Reason.TIMED_OUT
            && cause.getSuppressed().length == 0;
    return (onlyTimedOut ? "" : " (" + ErrorText.reason(failed) + ")") + lack(failed);
  }

  /** A semicolon and what the store lacks, or nothing. */
  private String lack(StoreResult.Failed<?> failed) {
    String lack = failed.temporary() ? obstacle.get() : null;
    return lack == null ? "" : "; " + lack;
  }

  /** The error of a request that has had no effect. */
  public ToyctlException failure(Topic topic, String what, StoreResult.Failed<?> failed) {
    return failure(topic, what, failed, ExitCode.FAILED);
  }

  /** Like {@link #failure(Topic, String, StoreResult.Failed)}, with the exit code of a refusal. */
  public ToyctlException failure(
      Topic topic, String what, StoreResult.Failed<?> failed, int exitCode) {
    return switch (failed) {
      case StoreResult.Refused<?> refused ->
          new ToyctlException(
              refused.status() == WRONG_ARGUMENT ? ExitCode.USAGE : exitCode,
              what,
              refused.message() + lack(failed),
              topic.remedy(refused.status()));
      case StoreResult.Unanswered<?>(_, _, IOException cause)
          when FailureText.isRefusedCertificate(cause) ->
          new ToyctlException(
              ExitCode.FAILED,
              "front end",
              ErrorText.reason(cause) + "; nothing was sent",
              "toyctl doctor",
              cause);
      case StoreResult.Unanswered<?> unanswered ->
          switch (unanswered.reason()) {
            case UNREACHABLE ->
                new ToyctlException(
                    ExitCode.NOT_RUNNING,
                    "front end",
                    "nothing listens at " + String.join(", ", frontEnds),
                    "toyctl up",
                    unanswered.cause());
            case TIMED_OUT ->
                new ToyctlException(
                    ExitCode.TIMED_OUT,
                    what,
                    ErrorText.reason(failed) + lack(failed),
                    "toyctl status",
                    unanswered.cause());
            case CONNECTION_LOST, MALFORMED ->
                new ToyctlException(
                    ExitCode.FAILED,
                    what,
                    ErrorText.reason(failed),
                    "toyctl status",
                    unanswered.cause());
          };
    };
  }
}
