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
 * Runs a command's calls of the Java client, and turns each failure into a {@link ToyctlException}.
 */
public final class StoreCalls {
  private final Transport transport;
  private final StoreErrors errors;
  private final boolean repeatsReads;

  /**
   * @param obstacle see {@link StoreErrors}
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
   * Repeats reads like writes, so that a failover does not end a task with thousands of requests.
   */
  public StoreCalls repeatingReads() {
    return new StoreCalls(transport, errors, true);
  }

  /** The client, for a command that has its own messages. It does not wait for a store to start. */
  public ToyStore client(Duration limit) {
    return new ToyStore(transport, limit, false);
  }

  public Transport transport() {
    return transport;
  }

  public StoreErrors errors() {
    return errors;
  }

  /** Requests of the Java client. */
  @FunctionalInterface
  public interface StoreCall<T> {
    T on(ToyStore store) throws InterruptedException;
  }

  /** Requests about checkouts, refunds or the feed. */
  @FunctionalInterface
  public interface SalesCall<T> {
    T on(Sales sales) throws InterruptedException;
  }

  /**
   * Sends requests, each within the limit.
   *
   * @param what begins with the name of the command
   * @param howToRepeat what helps if a write has no answer; null for a read
   */
  public <T> T sales(String what, @Nullable String howToRepeat, Duration limit, SalesCall<T> call)
      throws InterruptedException {
    return call(what, howToRepeat, limit, store -> call.on(store.sales()));
  }

  /** Like {@link #sales}, with the whole client. */
  public <T> T call(String what, @Nullable String howToRepeat, Duration limit, StoreCall<T> call)
      throws InterruptedException {
    try {
      return call.on(new ToyStore(transport, limit, repeatsReads));
    } catch (StoreException e) {
      StoreResult.Failed<?> failed = e.failure();
      if (StoreErrors.isStop(failed)) {
        throw StoreErrors.stopped();
      }

      boolean refused =
          e.status() >= 400 && e.status() < 500 && !(e instanceof UndecidedPurchaseException);
      if (refused) {
        throw new ToyctlException(
            e.status() == StoreErrors.WRONG_ARGUMENT ? ExitCode.USAGE : ExitCode.FAILED,
            what,
            ErrorText.reason(failed) + addition(e.refusal(), limit),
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

  /** What a message adds to a refusal, with times in the store's zone. */
  public String addition(@Nullable Refusal refusal, Duration limit) throws InterruptedException {
    return refusal == null || (refusal.ticket() == null && refusal.opensAt() == null)
        ? ""
        : RefusalHints.addition(
            refusal,
            requireNonNullElse(ifKnown(limit, store -> store.sales().zone()), ZoneOffset.UTC));
  }

  /** Reads what only adds to the output of a command. Null if the store cannot tell. */
  public <T> @Nullable T ifKnown(Duration limit, StoreCall<T> read) throws InterruptedException {
    try {
      return read.on(client(limit));
    } catch (StoreException | ToyctlException _) {
      return null;
    }
  }

  /** Reads, with the hints of a topic. */
  public <T> T read(Topic topic, String what, Duration limit, StoreCall<T> read)
      throws InterruptedException {
    try {
      return read.on(client(limit));
    } catch (StoreException e) {
      throw errors.failure(topic, what, e.failure());
    }
  }

  /** Like {@link #read}, for a view that the Java client does not offer. */
  public <T> T get(
      Topic topic, String what, String path, Transport.Decode<T> content, Duration limit)
      throws InterruptedException {
    return switch (transport.readWithFailover(left -> transport.get(path, content, left), limit)) {
      case StoreResult.Answered<T>(T value) -> value;
      case StoreResult.Failed<T> failed -> throw errors.failure(topic, what, failed);
    };
  }
}
