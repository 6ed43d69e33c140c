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
 * Turns a failed request into a command's error message, suggested command and exit code.
 *
 * @param frontEnds the addresses that the client has tried
 * @param obstacle supplies the reason why nobody can buy at present, such as a missing leader, or
 *     null if none is known. It is called only after a temporary failure
 */
public record StoreErrors(List<String> frontEnds, Supplier<@Nullable String> obstacle) {
  static final int WRONG_ARGUMENT = 400;
  private static final int NOT_FOUND = 404;

  /**
   * The subject of a request. Each topic has three toyctl commands, one of which the error message
   * suggests. The first is suggested if an item is missing, the second after a conflict, and the
   * third after an invalid argument.
   */
  public enum Topic {
    PRODUCT("toyctl product list", "toyctl product list", "toyctl product --help"),
    POOL("toyctl pool list", "toyctl pool list", "toyctl pool --help"),

    /**
     * A request to retire a pool. The store refuses it while products use the pool, so the
     * suggested command lists the products.
     */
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

  /**
   * Returns whether the request failed because the store has stopped its sales after a rollback.
   */
  public static boolean isSalesStop(StoreResult.Failed<?> failed) {
    return failed instanceof StoreResult.Refused<?> refused
        && refused.status() == WentBack.REFUSAL.code()
        && WentBack.CODE.equals(refused.error().path("requested").stringValue(null));
  }

  /** Returns the error which says that the store has stopped its sales after a rollback. */
  public static ToyctlException salesStopped() {
    return new ToyctlException(ExitCode.NO_QUORUM, "nobody can buy", WentBack.WHY, "toyctl status");
  }

  /**
   * Returns the error for a write whose outcome is unknown: no answer arrived, but the store may
   * have received the request.
   */
  public ToyctlException undecided(
      String what, String write, StoreResult.Failed<?> last, Deadline deadline, String remedy) {
    String why = "no answer within " + deadline.inWords() + details(last);
    return new ToyctlException(
        ExitCode.TIMED_OUT, what, why + "; the " + write + " may still happen", remedy);
  }

  /**
   * Returns the text to append to the words "no answer" in a message: the cause of the failure, and
   * the reason why nobody can buy, if one is known. If the cause is only a timeout, it is left out,
   * because "no answer" already says so.
   */
  String details(StoreResult.Failed<?> failed) {
    boolean onlyTimedOut =
        failed instanceof StoreResult.Unanswered<?>(_, StoreResult.Reason reason, IOException cause)
            && reason == StoreResult.Reason.TIMED_OUT
            && cause.getSuppressed().length == 0;
    return (onlyTimedOut ? "" : " (" + ErrorText.reason(failed) + ")") + obstacleText(failed);
  }

  /**
   * Returns a semicolon followed by the reason why nobody can buy. Returns an empty string if the
   * failure is not temporary, or if no reason is known.
   */
  private String obstacleText(StoreResult.Failed<?> failed) {
    String obstacleText = failed.temporary() ? obstacle.get() : null;
    return obstacleText == null ? "" : "; " + obstacleText;
  }

  /** Returns the error for a failed request that has had no effect on the store. */
  public ToyctlException failure(Topic topic, String what, StoreResult.Failed<?> failed) {
    return failure(topic, what, failed, ExitCode.FAILED);
  }

  /**
   * Returns an error like {@link #failure(Topic, String, StoreResult.Failed)}, but uses {@code
   * exitCode} if the store has refused the request. A refusal with status 400 is always a usage
   * error.
   */
  public ToyctlException failure(
      Topic topic, String what, StoreResult.Failed<?> failed, int exitCode) {
    return switch (failed) {
      case StoreResult.Refused<?> refused ->
          new ToyctlException(
              refused.status() == WRONG_ARGUMENT ? ExitCode.USAGE : exitCode,
              what,
              refused.message() + obstacleText(failed),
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
                    ErrorText.reason(failed) + obstacleText(failed),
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
