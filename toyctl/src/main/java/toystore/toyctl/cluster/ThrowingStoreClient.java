package toystore.toyctl.cluster;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.client.Sales;
import toystore.client.StoreException;
import toystore.client.ToyStore;
import toystore.client.UndecidedPurchaseException;
import toystore.client.internal.PurchaseOutcome;
import toystore.client.internal.StoreResult;
import toystore.internal.http.ShortProduct;
import toystore.internal.stored.journal.WentBack;
import toystore.internal.text.FailureText;
import toystore.internal.text.Spelling;
import toystore.internal.time.Deadline;
import toystore.productfile.NameAppearance;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.Order;
import toystore.protocol.api.Product;
import toystore.protocol.api.Purchase;
import toystore.protocol.api.Refusal;
import toystore.protocol.api.Restore;

/**
 * A client of the public API for the commands of toyctl. Each failed request becomes a {@link
 * ToyctlException}.
 */
public final class ThrowingStoreClient {
  private static final int WRONG_ARGUMENT = 400;
  private static final int NOT_FOUND = 404;

  /** The HTTP status if another purchase has the same key. */
  private static final int KEY_ALREADY_USED = 422;

  /** The largest number of changes in a page of the record of all changes. */
  private static final int CHANGES_PAGE = 1_000;

  /** What a request is about, and the commands that help if the store refuses it. */
  private enum Topic {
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

    String remedy(int status) {
      return switch (status) {
        case NOT_FOUND -> ifMissing;
        case 409, 410 -> ifConflicting;
        case WRONG_ARGUMENT -> ifWrong;
        default -> "toyctl status";
      };
    }
  }

  private final StoreClient client;
  private final Supplier<@Nullable String> obstacle;
  private final boolean repeatsReads;

  /**
   * @param obstacle says what the store lacks after it has not served a request, or returns null
   */
  public ThrowingStoreClient(StoreClient client, Supplier<@Nullable String> obstacle) {
    this(client, obstacle, false);
  }

  private ThrowingStoreClient(
      StoreClient client, Supplier<@Nullable String> obstacle, boolean repeatsReads) {
    this.client = client;
    this.obstacle = obstacle;
    this.repeatsReads = repeatsReads;
  }

  /**
   * A client whose {@link #sales} repeats reads like writes, so that a failover does not end a task
   * with thousands of requests.
   */
  public ThrowingStoreClient repeatingReads() {
    return new ThrowingStoreClient(client, obstacle, true);
  }

  public List<ShortProduct> products(Duration limit) throws InterruptedException {
    return read(Topic.PRODUCT, "products", StoreClient::products, limit);
  }

  public StoreClient.ProductWithVersion product(String name, Duration limit)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    return switch (client.readWithFailover((store, end) -> store.product(name, end), deadline)) {
      case StoreResult.Answered<StoreClient.ProductWithVersion>(var found) -> found;
      case StoreResult.Refused<?> refused when refused.status() == NOT_FOUND ->
          throw unknownProduct(name, "toyctl product get ", "", refused, deadline);
      case StoreResult.Failed<?> failed ->
          throw failure(Topic.PRODUCT, "product " + name, failed, ExitCode.FAILED);
    };
  }

  /**
   * Describes that a product does not exist, and suggests a product with a similar name.
   *
   * @param before the part of the suggested command before the name of the product
   * @param after the part of the suggested command after the name of the product
   */
  private ToyctlException unknownProduct(
      String name, String before, String after, StoreResult.Refused<?> refused, Deadline deadline)
      throws InterruptedException {
    String similar =
        client.readWithFailover(StoreClient::products, deadline)
                instanceof StoreResult.Answered<List<ShortProduct>>(List<ShortProduct> products)
            ? Spelling.nearest(name, products.stream().map(ShortProduct::name).toList())
            : null;
    return new ToyctlException(
        ExitCode.FAILED,
        "product " + shown(name),
        refused.message() + (similar == null ? "" : "; did you mean " + shown(similar) + "?"),
        similar == null ? "toyctl product list" : before + ShellWord.operand(similar) + after);
  }

  private static String shown(String name) {
    return TextTable.printable(
        NameAppearance.hasStrayCharacter(name) ? NameAppearance.spelled(name) : name);
  }

  /**
   * Changes one product, and retries until the limit.
   *
   * @param change the fields of the change in the API, without the name
   */
  public ChangedProduct changeProduct(String name, Map<String, Object> change, Duration limit)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    return switch (sendChanges(List.of(named(name, change)), deadline)) {
      case StoreResult.Answered<List<ChangedProduct>>(var products) -> products.getFirst();
      // With "uses", the missing one can also be a pool.
      case StoreResult.Refused<?> refused
          when refused.status() == NOT_FOUND && !change.containsKey("uses") ->
          throw unknownProduct(name, "toyctl product get ", "", refused, deadline);
      case StoreResult.Failed<?> failed ->
          throw changeFailure(Topic.PRODUCT, "product " + shown(name), failed, deadline);
    };
  }

  /**
   * Like {@link #changeProduct}, with the errors for a pool.
   *
   * @param what names the pool in an error
   */
  public ChangedProduct changePool(
      String name, String what, Map<String, Object> change, Duration limit)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    Topic topic = change.containsValue("retire") ? Topic.RETIRING_POOL : Topic.POOL;
    return switch (sendChanges(List.of(named(name, change)), deadline)) {
      case StoreResult.Answered<List<ChangedProduct>>(var pools) -> pools.getFirst();
      case StoreResult.Failed<?> failed -> throw changeFailure(topic, what, failed, deadline);
    };
  }

  private static Map<String, Object> named(String name, Map<String, Object> change) {
    Map<String, Object> named = new HashMap<>(change);
    named.put("name", name);
    return named;
  }

  /**
   * Makes either all changes of products or none, and retries until the limit.
   *
   * @param changes the fields of each change in the API
   */
  public void changeProducts(List<Map<String, Object>> changes, Duration limit)
      throws InterruptedException {
    Deadline deadline = Deadline.in(limit);
    if (sendChanges(changes, deadline) instanceof StoreResult.Failed<?> failed) {
      throw changeFailure(Topic.PRODUCT, "product", failed, deadline);
    }
  }

  private StoreResult<List<ChangedProduct>> sendChanges(
      List<Map<String, Object>> changes, Deadline deadline) throws InterruptedException {
    String user = System.getProperty("user.name", "unknown");
    String key = UUID.randomUUID().toString();
    return client.sendUntilAnswered(
        (store, end) -> store.changeProducts(user, changes, key, end), deadline, false);
  }

  private ToyctlException changeFailure(
      Topic topic, String what, StoreResult.Failed<?> failed, Deadline deadline) {

    return failed.temporary() && !failed.unsent()
        ? new ToyctlException(
            ExitCode.TIMED_OUT,
            what,
            "no answer within "
                + deadline.inWords()
                + details(failed)
                + "; the change may still happen",
            "toyctl product history")
        : failure(topic, what, failed, ExitCode.FAILED);
  }

  /**
   * Reads the record of all changes of products, oldest first, as far as the caller consumes it.
   *
   * @param limit the time limit for one page
   * @param each returns whether it wants the next change
   */
  public void productChanges(Duration limit, Predicate<JsonNode> each) throws InterruptedException {
    long last = -1;
    JsonNode page;
    do {
      long after = last;
      page =
          read(
              Topic.OTHER,
              "the history of products",
              (store, end) -> store.productChanges(after, CHANGES_PAGE, end),
              limit);
      for (JsonNode change : page) {
        if (!each.test(change)) {
          return;
        }
        last = change.path("number").asLong();
      }
    } while (page.size() == CHANGES_PAGE);
  }

  public Order order(long number, Duration limit) throws InterruptedException {
    return read(
        Topic.ORDER, "order " + number, (store, end) -> store.fullOrder(number, end), limit);
  }

  public List<Restore> restores(Duration limit) throws InterruptedException {
    return read(Topic.ORDER, "orders", StoreClient::restores, limit);
  }

  /** Reads one page of orders; see {@link ToyStore#orders}. */
  public List<Order> orders(@Nullable Long after, int count, Duration limit)
      throws InterruptedException {
    try {
      return client.store(limit, false).orders(after, count);
    } catch (StoreException e) {
      throw failure(Topic.ORDER, "orders", e.failure(), ExitCode.FAILED);
    }
  }

  /**
   * Buys a product, and retries until the deadline; see {@link StoreClient#buyUntilDecided}. If the
   * thread is interrupted, the exception contains the command with which the user can learn the
   * outcome.
   */
  public Purchase buy(
      String name, long quantity, String key, Deadline deadline, BooleanSupplier worthWaiting) {
    String wish = " " + ShellWord.operand(name) + " " + quantity;
    String option = " --key " + ShellWord.quoted(key);
    String withKey = "toyctl buy" + (name.startsWith("-") ? option + wish : wish + option);
    String repeat = withKey + "   # the same key never buys twice";

    try {
      return switch (client.buyUntilDecided(name, quantity, key, deadline, worthWaiting)) {
        case PurchaseOutcome.Placed placed -> placed.purchase();
        case PurchaseOutcome.Failed(StoreResult.Refused<?> refused)
            when refused.status() == NOT_FOUND ->
            throw unknownProduct(name, "toyctl buy ", " " + quantity, refused, deadline);
        case PurchaseOutcome.Failed(StoreResult.Refused<?> refused)
            when refused.status() == KEY_ALREADY_USED ->
            throw new ToyctlException(
                ExitCode.FAILED, "buy", refused.message(), "toyctl buy" + wish);
        case PurchaseOutcome.Failed(StoreResult.Refused<?> refused)
            when refused.status() == 409 -> {
          String text = refused.message() + addition(refused.refusal(), deadline.left());
          throw new ToyctlException(ExitCode.FAILED, "buy", text, Topic.PURCHASE.remedy(409));
        }
        // The store might have committed the purchase before the server error occurred.
        case PurchaseOutcome.Failed(StoreResult.Refused<?> refused) when refused.status() >= 500 ->
            throw failure(Topic.PURCHASE, "buy", refused, ExitCode.STATE_UNKNOWN);
        case PurchaseOutcome.Failed failed ->
            throw failure(Topic.PURCHASE, "buy", failed.failure(), ExitCode.FAILED);
        case PurchaseOutcome.Undecided undecided when isStop(undecided.last()) -> throw stopped();
        case PurchaseOutcome.Undecided undecided ->
            throw new ToyctlException(
                ExitCode.TIMED_OUT,
                "buy",
                "no answer within "
                    + deadline.inWords()
                    + details(undecided.last())
                    + "; the purchase may still happen",
                repeat);
      };
    } catch (InterruptedException e) {
      throw new ToyctlException(
          ExitCode.STATE_UNKNOWN, "buy", "interrupted; the purchase may still happen", repeat, e);
    }
  }

  private static boolean isStop(StoreResult.Failed<?> failed) {
    return failed instanceof StoreResult.Refused<?> refused
        && refused.status() == WentBack.REFUSAL.code()
        && WentBack.CODE.equals(refused.error().path("requested").stringValue(null));
  }

  /** The error of a command that meets a store which has stopped its sales. */
  public static ToyctlException stopped() {
    return new ToyctlException(ExitCode.NO_QUORUM, "nobody can buy", WentBack.WHY, "toyctl status");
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
      return call.on(client.store(limit, repeatsReads));
    } catch (StoreException e) {
      StoreResult.Failed<?> failed = e.failure();
      if (isStop(failed)) {
        throw stopped();
      }

      boolean refused =
          e.status() >= 400 && e.status() < 500 && !(e instanceof UndecidedPurchaseException);
      if (refused) {
        throw new ToyctlException(
            e.status() == WRONG_ARGUMENT ? ExitCode.USAGE : ExitCode.FAILED,
            what,
            ErrorText.reason(failed) + addition(e.refusal(), limit),
            RefusalHints.remedy(e.refusal(), "toyctl " + what.split(" ", 2)[0] + " --help"),
            e);
      }
      throw howToRepeat == null || failed.unsent()
          ? failure(Topic.OTHER, what, failed, ExitCode.FAILED)
          : new ToyctlException(
              ExitCode.TIMED_OUT,
              what,
              "no answer" + details(failed) + "; it may still happen, so " + howToRepeat,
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

  private String addition(@Nullable Refusal refusal, Duration limit) throws InterruptedException {
    return refusal == null || (refusal.ticket() == null && refusal.opensAt() == null)
        ? ""
        : RefusalHints.addition(
            refusal,
            requireNonNullElse(ifKnown(limit, store -> store.sales().zone()), ZoneOffset.UTC));
  }

  /** Reads an order that must exist. */
  public static Order fullOrder(ToyStore store, long number) throws InterruptedException {
    return store.order(number).orElseThrow(() -> missing("order", number));
  }

  /** Reads a product that must exist. */
  public static Product fullProduct(ToyStore store, String name) throws InterruptedException {
    return store.product(name).orElseThrow(() -> missing("product", shown(name)));
  }

  private static ToyctlException missing(String kind, Object which) {
    return new ToyctlException(
        ExitCode.FAILED, kind + " " + which, kind + " not found", "toyctl " + kind + " list");
  }

  /** Reads what only adds to the output of a command. Null if the store cannot tell. */
  public <T> @Nullable T ifKnown(Duration limit, StoreCall<T> read) throws InterruptedException {
    try {
      return read.on(client.store(limit, false));
    } catch (StoreException | ToyctlException _) {
      return null;
    }
  }

  private <T> T read(Topic topic, String what, StoreClient.Request<T> read, Duration limit)
      throws InterruptedException {
    return switch (client.readWithFailover(read, Deadline.in(limit))) {
      case StoreResult.Answered<T>(T value) -> value;
      case StoreResult.Failed<T> failed -> throw failure(topic, what, failed, ExitCode.FAILED);
    };
  }

  /** What follows the words "no answer". A mere timeout would only repeat them. */
  private String details(StoreResult.Failed<?> failed) {
    boolean onlyTimedOut =
        failed instanceof StoreResult.Unanswered<?>(StoreResult.Reason reason, IOException cause)
            && reason == StoreResult.Reason.TIMED_OUT
            && cause.getSuppressed().length == 0;
    return (onlyTimedOut ? "" : " (" + ErrorText.reason(failed) + ")") + lack(failed);
  }

  /** A semicolon and what the store lacks, or nothing. */
  private String lack(StoreResult.Failed<?> failed) {
    String lack = failed.temporary() ? obstacle.get() : null;
    return lack == null ? "" : "; " + lack;
  }

  private ToyctlException failure(
      Topic topic, String what, StoreResult.Failed<?> failed, int exitCode) {
    return switch (failed) {
      case StoreResult.Refused<?> refused ->
          new ToyctlException(
              refused.status() == WRONG_ARGUMENT ? ExitCode.USAGE : exitCode,
              what,
              refused.message() + lack(failed),
              topic.remedy(refused.status()));
      case StoreResult.Unanswered<?>(_, IOException cause)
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
                    "nothing listens at " + String.join(", ", client.frontEnds()),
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
