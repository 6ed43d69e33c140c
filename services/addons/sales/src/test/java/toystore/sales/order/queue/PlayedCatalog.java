package toystore.sales.order.queue;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import toystore.internal.http.ApiException;
import toystore.internal.id.Uuids;
import toystore.internal.message.MessageCodec;
import toystore.internal.message.NodeReply;
import toystore.internal.message.PoolChanges;
import toystore.internal.message.checkout.CheckoutAnswer;
import toystore.internal.stored.catalog.Description;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.checkout.CheckoutIds;
import toystore.internal.stored.checkout.StockMove;
import toystore.internal.stored.step.BasketHold;
import toystore.internal.stored.step.Demand;
import toystore.internal.time.Deadline;
import toystore.order.log.leader.HoldIds;
import toystore.protocol.api.Basket;
import toystore.protocol.api.PoolUse;

/** A catalog in maps, with a pool {@code Hall} that the products Adult (1) and Family (4) use. */
final class PlayedCatalog implements PoolChanges.Source, HoldIds {

  static final class Row {
    long priceCents = 100;
    long onHand = 1_000_000;
    long limit;
    boolean retired;
    List<PoolUse> uses = List.of();
    boolean pool;
    boolean queue;
    boolean closed;
    @Nullable Long opensAtMs;
    int pace;
    long openings;
    @Nullable Boolean door;
  }

  private final Map<String, Row> rows = new LinkedHashMap<>();
  private final Map<UUID, Basket.Line> holds = new HashMap<>();
  private UUID epoch = Uuids.fresh();
  private List<Stock> told = List.of();
  private long followed;

  final Row hall = row("Hall");
  final List<PoolChanges.Since> asked = new ArrayList<>();
  Runnable beforeHolds = () -> {};
  boolean down;

  PlayedCatalog() {
    hall.pool = true;
    hall.queue = true;
    row("Adult").uses = List.of(new PoolUse("Hall", 1));
    row("Family").uses = List.of(new PoolUse("Hall", 4));
  }

  Row row(String name) {
    return rows.computeIfAbsent(name, _ -> new Row());
  }

  void open() {
    hall.opensAtMs = null;
    hall.openings++;
  }

  /** Returns an action that restores the catalog alone, with the pool's present setup. */
  Runnable backUp() {
    SaleSetup then = requireNonNull(stock("Hall")).saleSetup();
    return () -> {
      hall.opensAtMs = then.opensAtMs();
      hall.closed = then.closed();
      hall.queue = then.queue();
      hall.pace = then.pace();
      hall.openings = then.openings();
      epoch = Uuids.fresh();
    };
  }

  /** Holds units for an order leader that has died. */
  UUID holdForNobody(String name, int units) {
    UUID id = Uuids.fresh();
    row(name).onHand -= units;
    holds.put(id, new Basket.Line(name, units));
    return id;
  }

  void release(UUID hold) {
    Basket.Line held = requireNonNull(holds.remove(hold));
    row(held.name()).onHand += held.quantity();
  }

  int openHolds() {
    return holds.size();
  }

  private @Nullable Stock stock(String name) {
    Row row = rows.get(name);
    if (row == null) {
      return null;
    }
    long held =
        holds.values().stream()
            .filter(hold -> hold.name().equals(name))
            .mapToLong(Basket.Line::quantity)
            .sum();
    var setup =
        new SaleSetup(
            row.pool,
            row.uses,
            row.opensAtMs,
            null,
            row.opensAtMs == null,
            row.closed,
            row.queue,
            row.pace,
            row.openings,
            null,
            new Description(null, null, null, null, null, row.door),
            null,
            false);
    return new Stock(
        name,
        row.priceCents,
        0,
        row.onHand,
        held,
        0,
        1,
        row.retired,
        null,
        null,
        null,
        row.limit,
        setup);
  }

  @Override
  public PoolChanges.Page changes(PoolChanges.Since since, Deadline deadline) {
    asked.add(since);
    if (down) {
      throw ApiException.unavailable("no catalog leads");
    }
    List<Stock> before = epoch.equals(since.epoch()) ? told : List.of();
    told = rows.keySet().stream().map(name -> requireNonNull(stock(name))).toList();
    return new PoolChanges.Page(
        epoch, 0, true, told.stream().filter(row -> !before.contains(row)).toList(), List.of());
  }

  CompletableFuture<NodeReply> call(byte[] body) {
    try {
      BasketHold.Batch batch = MessageCodec.fromCbor(body, BasketHold.Batch.class);
      if (batch.moves().from() <= followed) {
        batch.moves().moves().stream().skip(followed - batch.moves().from()).forEach(this::move);
        followed = batch.moves().end();
      }
      batch.released().forEach(this::release);
      if (!batch.holds().isEmpty()) {
        Runnable once = beforeHolds;
        beforeHolds = () -> {};
        once.run();
      }
      var answers =
          new BasketHold.Answers(1, followed, batch.holds().stream().map(this::hold).toList());
      return CompletableFuture.completedFuture(
          new NodeReply(200, MessageCodec.toCbor(answers), null));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private void move(StockMove move) {
    if (move.way().taken() < 0) {
      move.lines()
          .forEach(line -> row(line.name()).onHand += move.moved(line.name(), line.quantity()));
      move.shares()
          .forEach(share -> row(share.name()).onHand += move.moved(share.name(), share.units()));
    } else if (move.way().taken() > 0) {
      for (int i = 0; i < move.lines().size() + move.shares().size(); i++) {
        requireNonNull(holds.remove(CheckoutIds.line(requireNonNull(move.holdId()), i)));
      }
    }
  }

  private BasketHold.Answer hold(BasketHold basket) {
    Demand demand = basket.demand(this::stock);
    if (!demand.queues().isEmpty() && !basket.hasTurn()) {
      return new BasketHold.NotInTurn();
    }
    if (!demand.shortage().isEmpty()) {
      return new BasketHold.Denied(new CheckoutAnswer.OutOfStock(demand.shortage()));
    }
    List<BasketHold.Quote> lines = new ArrayList<>();
    List<BasketHold.HeldPool> pools = new ArrayList<>();
    for (Demand.Need need : demand.needs()) {
      Row row = row(need.article().name());
      row.onHand -= need.units();
      holds.put(
          CheckoutIds.line(basket.holdId(), lines.size() + pools.size()),
          new Basket.Line(need.article().name(), need.units()));
      if (row.pool) {
        pools.add(new BasketHold.HeldPool(demand.shares().get(pools.size()), row.limit));
      } else {
        lines.add(new BasketHold.Quote(row.priceCents, 1, row.limit));
      }
    }
    return new BasketHold.Granted(lines, pools.isEmpty() ? null : pools);
  }

  @Override
  public void learnCatalogTime(Deadline deadline) {}

  @Override
  public UUID newHoldId() {
    return Uuids.fresh();
  }

  @Override
  public void observeCatalogTime(long logTimeMs) {}
}
