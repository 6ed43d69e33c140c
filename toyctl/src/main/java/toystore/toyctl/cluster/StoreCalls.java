package toystore.toyctl.cluster;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.client.UndecidedPurchaseException;
import toystore.client.internal.StoreResult;
import toystore.client.internal.Transport;
import toystore.protocol.api.Refusal;
import toystore.toyctl.cluster.StoreErrors.Topic;

/**
 * Calls the store's Java client on behalf of a command, and turns each failure into a {@link
 * ToyctlException}.
 */
public final class StoreCalls {
  private final Transport transport;
  private final StoreErrors errors;
  private final boolean repeatsReads;

  /**
   * Creates an instance that sends its requests through the given transport.
   *
   * @param obstacle supplies the reason why nobody can buy at present, or null. {@link StoreErrors}
   *     adds this reason to the message about a temporary failure
   */
  public StoreCalls(Transport transport, Supplier<@Nullable String> obstacle) {
    this(transport, new StoreErrors(transport.frontEnds(), obstacle), false);
  }

  private StoreCalls(Transport transport, StoreErrors errors, boolean repeatsReads) {
    this.transport = transport;
    this.errors = errors;
    this.repeatsReads = repeatsReads;
  }

  /**
   * Returns a copy whose {@link #call} and {@link #sales} retry failed reads until the time limit,
   * as they always retry failed writes. With this copy, a failover does not abort a task that sends
   * thousands of requests.
   */
  public StoreCalls repeatingReads() {
    return new StoreCalls(transport, errors, true);
  }

  /**
   * Returns the plain Java client, for a command that reports failures itself. If no front end
   * accepts a connection, this client fails at once instead of waiting for the store to start.
   */
  public ToyStore client(Duration limit) {
    return new ToyStore(transport, limit, false);
  }

  public Transport transport() {
    return transport;
  }

  public StoreErrors errors() {
    return errors;
  }

  /** A function that sends one or more requests with the Java client. */
  @FunctionalInterface
  public interface StoreCall<T> {
    T on(ToyStore store) throws InterruptedException;
  }

  /**
   * A function that sends requests with the client's {@link Sales} API, which covers checkouts,
   * refunds and the feed.
   */
  @FunctionalInterface
  public interface SalesCall<T> {
    T on(Sales sales) throws InterruptedException;
  }

  /**
   * Runs a function that uses the {@link Sales} API. The time limit applies to each request
   * separately.
   *
   * @param what the subject of an error message, such as "order 7". Its first word must be the name
   *     of the command, because an error may suggest that command's help
   * @param howToRepeat tells the user how to retry a write safely if it gets no answer; null for a
   *     read
   */
  public <T> T sales(String what, @Nullable String howToRepeat, Duration limit, SalesCall<T> call)
      throws InterruptedException {
    return call(what, howToRepeat, limit, store -> call.on(store.sales()));
  }

  /**
   * Runs a function like {@link #sales}, with the same parameters, but passes it the whole {@link
   * ToyStore} client.
   */
  public <T> T call(String what, @Nullable String howToRepeat, Duration limit, StoreCall<T> call)
      throws InterruptedException {
    try {
      return call.on(new ToyStore(transport, limit, repeatsReads));
    } catch (StoreException e) {
      StoreResult.Failed<?> failed = e.failure();
      if (StoreErrors.isSalesStop(failed)) {
        throw StoreErrors.salesStopped();
      }

      boolean refused =
          e.status() >= 400 && e.status() < 500 && !(e instanceof UndecidedPurchaseException);
      if (refused) {
        throw new ToyctlException(
            e.status() == StoreErrors.WRONG_ARGUMENT ? ExitCode.USAGE : ExitCode.FAILED,
            what,
            ErrorText.reason(failed) + refusalSuffix(e.refusal(), limit),
            RefusalHints.remedy(e.refusal(), "toyctl " + what.split(" ", 2)[0] + " --help"),
            e);
      }
      throw howToRepeat == null || failed.unsent()
          ? errors.failure(Topic.OTHER, what, failed)
          : new ToyctlException(
              ExitCode.TIMED_OUT,
              what,
              "no answer" + errors.details(failed) + "; it may still happen, so " + howToRepeat,
              "toyctl status",
              e);
    } catch (InterruptedException e) {
      if (howToRepeat == null) {
        throw e;
      }
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN,
          what,
          "interrupted; it may still happen, so " + howToRepeat,
          "toyctl status",
          e);
    }
  }

  /**
   * Returns the details to append to the store's message about a refusal: the ticket with its
   * admissions, or the opening time of the sale. Times are in the store's zone. Returns an empty
   * string if there are no details.
   */
  public String refusalSuffix(@Nullable Refusal refusal, Duration limit)
      throws InterruptedException {
    return refusal == null || (refusal.ticket() == null && refusal.opensAt() == null)
        ? ""
        : RefusalHints.messageSuffix(
            refusal,
            requireNonNullElse(readOrNull(limit, store -> store.sales().zone()), ZoneOffset.UTC));
  }

  /**
   * Reads optional information, without which the command can still print its output. Returns null
   * if the read fails.
   */
  public <T> @Nullable T readOrNull(Duration limit, StoreCall<T> read) throws InterruptedException {
    try {
      return read.on(client(limit));
    } catch (StoreException | ToyctlException _) {
      return null;
    }
  }

  /**
   * Runs a function that only reads from the store. If the store refuses a request, {@code topic}
   * determines which toyctl command the error message suggests.
   */
  public <T> T read(Topic topic, String what, Duration limit, StoreCall<T> read)
      throws InterruptedException {
    try {
      return read.on(client(limit));
    } catch (StoreException e) {
      throw errors.failure(topic, what, e.failure());
    }
  }

  /**
   * Sends a GET request to an API path, and handles failures like {@link #read}. Use it for a
   * request that no method of the Java client sends, for example one with special query parameters.
   */
  public <T> T get(
      Topic topic, String what, String path, Transport.Decode<T> content, Duration limit)
      throws InterruptedException {
    return switch (transport.readWithFailover(left -> transport.get(path, content, left), limit)) {
      case StoreResult.Answered<T>(T value) -> value;
      case StoreResult.Failed<T> failed -> throw errors.failure(topic, what, failed);
    };
  }
}
