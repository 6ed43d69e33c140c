package toystore.catalog.state;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import toystore.catalog.hold.EndedHoldKey;
import toystore.catalog.product.EffectiveProduct;
import toystore.catalog.product.ProductChangeRow;
import toystore.catalog.product.ProductRow;
import toystore.db.log.LogPosition;
import toystore.db.storage.Database;
import toystore.db.storage.WriteBehind;
import toystore.internal.http.InputLimits;
import toystore.internal.id.Uuids;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.FeatureLevel;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.ProductChanges;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Unlimited;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.CheckoutRow;
import toystore.internal.stored.checkout.PoolShare;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.protocol.api.Basket;
import toystore.protocol.api.ChangedProduct;
import toystore.protocol.api.PoolUse;
import toystore.replica.MissedStateFetcher;
import toystore.tests.support.disk.FileTemplate;

/**
 * A catalog with its file, to which a test applies commands as a leader and an order log would.
 * Lines and uses are texts such as {@code Adult:2 Family:1}.
 */
public class CatalogFixture implements AutoCloseable {
  /** The time of the log. The wall clock has small numbers, so that a mix-up shows. */
  static final long LOG_MS = 1_800_000_000_000L;

  /** Spares each test the scripts of the schema, in which every statement commits. */
  private static final FileTemplate EMPTY =
      new FileTemplate(Database.FILE_SUFFIX, path -> open(path).close());

  private static final OtherCatalogs ALONE =
      others((_, _) -> {
        throw new IOException("there is no other catalog");
      });

  private static final WriteBehind.FlushPolicy RARELY =
      new WriteBehind.FlushPolicy(Duration.ofSeconds(1), 50_000, 200_000);

  public final Database database;
  private boolean closed;
  public final CatalogState state;

  /** The commands of {@link #apply}, by the index of their entry. */
  final Map<Long, Applied> entries = new HashMap<>();

  long wallMs = 1_000;
  int level = FeatureLevel.POOLS;

  record Applied(CatalogCommand command, CatalogCommand.Result result) {}

  /** A basket with the catalog's answer. */
  record Asked(BasketHold basket, BasketHold.Answer answer) {
    BasketHold.Granted granted() {
      assertThat(answer).isInstanceOf(BasketHold.Granted.class);
      return (BasketHold.Granted) answer;
    }

    CheckoutAnswer denied() {
      assertThat(answer).isInstanceOf(BasketHold.Denied.class);
      return ((BasketHold.Denied) answer).why();
    }

    List<PoolShare> shares() {
      return requireNonNullElse(granted().pools(), List.<BasketHold.HeldPool>of()).stream()
          .map(BasketHold.HeldPool::share)
          .toList();
    }

    List<UUID> holds() {
      return IntStream.range(0, basket.lines().size() + shares().size())
          .mapToObj(i -> CheckoutIds.line(basket.holdId(), i))
          .toList();
    }

    StockMove move(StockMove.Way way) {
      List<CheckoutRow.Line> lines = new ArrayList<>();
      for (Basket.Line line : basket.lines()) {
        BasketHold.Quote quoted = granted().lines().get(lines.size());
        lines.add(
            new CheckoutRow.Line(
                line.name(), line.quantity(), quoted.unitPriceCents(), quoted.version()));
      }
      return new StockMove(way, basket.holdId(), 0, lines, null, shares());
    }
  }

  public CatalogFixture(Path file) {
    this(file, ALONE);
  }

  public CatalogFixture(Path file, WriteBehind.FlushPolicy flushPolicy) {
    this(file, flushPolicy, ALONE);
  }

  /** A catalog that can install this page. */
  CatalogFixture(Path file, CatalogPage page) {
    this(file, others((_, _) -> page));
  }

  CatalogFixture(Path file, OtherCatalogs others) {
    this(file, RARELY, others);
  }

  CatalogFixture(Path file, WriteBehind.FlushPolicy flushPolicy, OtherCatalogs others) {
    database = open(EMPTY.at(file));
    try {
      state = new CatalogState(database, flushPolicy, others);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static Database open(Path file) {
    return Database.open(
        file,
        CatalogTables.MIGRATIONS,
        new Database.Sizes(1024, 2),
        e -> {
          throw new AssertionError("the file cannot be written", e);
        });
  }

  /** Other catalogs that have recorded no changes of products. */
  private static OtherCatalogs others(MissedStateFetcher.Source<EndedHoldKey, CatalogPage> pages) {
    return new OtherCatalogs() {
      @Override
      public CatalogPage fetch(String member, EndedHoldKey after) throws IOException {
        return pages.fetch(member, after);
      }

      @Override
      public List<ProductChangeRow> changes(String member, long after, long maxLogIndex) {
        return List.of();
      }
    };
  }

  CatalogCommand.Result apply(CatalogCommand command) {
    long index = state.recoveredPosition().index() + 1;
    var result = (CatalogCommand.Result) state.apply(new LogPosition(1, index), command.encode());
    entries.put(index, new Applied(command, result));
    return result;
  }

  static List<PoolUse> uses(String text) {
    return Stream.of(text.split(" "))
        .filter(use -> !use.isEmpty())
        .map(use -> use.split(":"))
        .map(use -> new PoolUse(use[0], Integer.parseInt(use[1])))
        .toList();
  }

  /** A change such as {@code add Adult 100 uses=Hall:1+Bar:2 opens=5000 closes=none}. */
  public static ProductChanges.Change change(String text) {
    List<String> words = List.of(text.strip().split(" +"));
    var action =
        ProductChanges.Action.valueOf(words.get(0).toUpperCase(Locale.ROOT).replace('-', '_'));
    Map<String, String> given = new HashMap<>();
    words.stream()
        .filter(word -> word.contains("="))
        .map(word -> word.split("=", 2))
        .forEach(pair -> given.put(pair[0], pair[1].replace("none", "-1")));
    SetupChange quoted =
        new SetupChange(
            field(given, "uses", uses -> uses(uses.replace('+', ' '))),
            field(given, "opens", Long::valueOf),
            field(given, "closes", Long::valueOf),
            field(given, "queue", Boolean::valueOf),
            field(given, "pace", Integer::valueOf),
            new Description(
                given.get("title"),
                given.get("group"),
                field(given, "listed", Boolean::valueOf),
                field(given, "starts", Long::valueOf),
                given.get("part"),
                field(given, "door", Boolean::valueOf)));
    return new ProductChanges.Change(
        action,
        words.get(1),
        action == ProductChanges.Action.ADD ? 100 : 0,
        action.hasQuantity()
            ? Long.parseLong(words.get(2).replace(Unlimited.WORD, "" + Unlimited.UNITS))
            : 0,
        field(given, "restock", InputLimits::restockPolicy),
        field(given, "limit", Long::valueOf),
        field(given, "version", Long::valueOf),
        null,
        quoted.equals(SetupChange.NONE) ? null : quoted);
  }

  private static <T> @Nullable T field(
      Map<String, String> given, String name, Function<String, T> parse) {
    String value = given.get(name);
    return value == null ? null : parse.apply(value);
  }

  /** Requests changes that commas separate. */
  CatalogCommand.Result tryEdit(String changes, String... mayOversell) {
    return apply(
        new CatalogCommand.Edit(
            LOG_MS,
            Uuids.fresh(),
            "ada",
            Stream.of(changes.split(",")).map(CatalogFixture::change).toList(),
            false,
            wallMs,
            level >= FeatureLevel.SAFE_DEFAULTS,
            mayOversell.length == 0 ? null : List.of(mayOversell),
            level >= FeatureLevel.SAFE_RESCUES));
  }

  public List<ChangedProduct> edit(String changes) {
    CatalogCommand.Result result = tryEdit(changes);
    assertThat(result.refusal()).isNull();
    return result.edited();
  }

  static BasketHold basket(String lines) {
    return new BasketHold(
        Uuids.fresh(),
        Uuids.fresh(),
        uses(lines).stream().map(line -> new Basket.Line(line.name(), line.quantity())).toList(),
        true,
        null,
        List.of(),
        null,
        false,
        null,
        null);
  }

  Asked hold(String lines) {
    return hold(basket(lines));
  }

  Asked hold(BasketHold basket) {
    return new Asked(basket, baskets(List.of(), List.of(), List.of(basket)).getFirst());
  }

  void follow(StockMove move) {
    baskets(List.of(move), List.of(), List.of());
  }

  List<BasketHold.Answer> baskets(
      List<StockMove> moves, List<UUID> released, List<BasketHold> holds) {
    long from = state.followed();
    return apply(
            new CatalogCommand.Baskets(
                LOG_MS,
                new StockMove.Page(from, moves, from + moves.size(), level),
                released,
                holds))
        .baskets();
  }

  /** Sets the wall clock, and logs its time. */
  void passTo(long timeMs) {
    wallMs = timeMs;
    apply(new CatalogCommand.Advance(LOG_MS, wallMs, 1_000));
  }

  ProductRow row(String name) {
    return requireNonNull(state.products().get(name));
  }

  EffectiveProduct seen(String name) {
    return requireNonNull(state.products().effective(name));
  }

  /** The units on hand, held, reserved and sold. */
  String units(String name) {
    ProductRow row = row(name);
    return row.onHand() + " " + row.held() + " " + row.reservedUnits() + " " + row.sold();
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      state.persist().join();
      database.close();
    }
  }
}
