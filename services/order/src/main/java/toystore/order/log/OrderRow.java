package toystore.order.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import toystore.db.storage.RunningHash;
import toystore.order.archive.PlacedOrder;
import toystore.protocol.api.Order;
import toystore.protocol.api.ProductName;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.OrdersSince;

/**
 * One row of the order log. It never changes.
 *
 * @param placedAtMs the wall clock of the leader that proposed the order, in milliseconds since
 *     1970
 * @param logIndex index of the log entry that placed the order
 * @param hash the running hash up to and including this row, {@link RunningHash#BYTES} bytes
 */
public record OrderRow(
    long number,
    UUID orderId,
    UUID holdId,
    String name,
    int quantity,
    long unitPriceCents,
    long productVersion,
    long placedAtMs,
    long logIndex,
    Hash hash)
    implements PlacedOrder {

  /** A hash that is compared by value. */
  public record Hash(byte[] bytes) {
    static final Hash START = new Hash(RunningHash.initial());

    static Hash parse(String hex) {
      return new Hash(HexFormat.of().parseHex(hex));
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Hash hash && Arrays.equals(bytes, hash.bytes);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
      return RunningHash.hex(bytes);
    }
  }

  static final String COLUMNS =
      "number, order_id, hold_id, name, quantity, unit_price_cents, product_version,"
          + " placed_at_ms, log_index, hash";

  /** Reads {@link #COLUMNS}. */
  static OrderRow read(ResultSet row) throws SQLException {
    return new OrderRow(
        row.getLong(1),
        row.getObject(2, UUID.class),
        row.getObject(3, UUID.class),
        row.getString(4),
        row.getInt(5),
        row.getLong(6),
        row.getLong(7),
        row.getLong(8),
        row.getLong(9),
        new Hash(row.getBytes(10)));
  }

  /** The row with the content that {@link #logged} has returned. */
  static OrderRow of(LoggedOrder row) {
    return new OrderRow(
        row.number(),
        row.orderId(),
        row.holdId(),
        row.name(),
        row.quantity(),
        row.unitPriceCents(),
        row.productVersion(),
        row.placedAtMs(),
        row.logIndex(),
        Hash.parse(row.hash()));
  }

  /**
   * Creates the next row of the order log from the entry of a purchase.
   *
   * @param before the hash of the previous row
   */
  static OrderRow next(
      RunningHash hasher,
      long number,
      Hash before,
      OrderLogCommand.Entry entry,
      long placedAtMs,
      long logIndex) {
    OrderRow unhashed =
        new OrderRow(
            number,
            entry.orderId(),
            entry.holdId(),
            entry.name(),
            entry.quantity(),
            entry.unitPriceCents(),
            entry.productVersion(),
            placedAtMs,
            logIndex,
            before);
    return unhashed.withHash(unhashed.hashAfter(hasher, before));
  }

  private OrderRow withHash(Hash newHash) {
    return new OrderRow(
        number,
        orderId,
        holdId,
        name,
        quantity,
        unitPriceCents,
        productVersion,
        placedAtMs,
        logIndex,
        newHash);
  }

  /**
   * The hash that this row must have.
   *
   * @param before the hash of the previous row
   */
  Hash hashAfter(RunningHash hasher, Hash before) {
    byte[] text = name.getBytes(UTF_8);
    ByteBuffer bytes =
        ByteBuffer.allocate(8 * 9 + 4 + text.length)
            .putLong(number)
            .putLong(orderId.getMostSignificantBits())
            .putLong(orderId.getLeastSignificantBits())
            .putLong(holdId.getMostSignificantBits())
            .putLong(holdId.getLeastSignificantBits())
            .putLong(unitPriceCents)
            .putLong(productVersion)
            .putLong(placedAtMs)
            .putLong(logIndex)
            .putInt(quantity)
            .put(text)
            .flip();
    return new Hash(hasher.next(before.bytes(), bytes));
  }

  @Override
  public boolean refersTo(UUID hold) {
    return holdId.equals(hold);
  }

  @Override
  public boolean matches(String wantedName, int wantedQuantity) {
    return canonicalName().equals(wantedName) && quantity == wantedQuantity;
  }

  /**
   * The name that the catalog uses. Orders from older versions can contain names in other forms.
   */
  private String canonicalName() {
    return ProductName.canonical(name);
  }

  public Order order() {
    return new Order(number, name, quantity);
  }

  public OrdersSince.Sale sale() {
    return new OrdersSince.Sale(
        number, holdId, canonicalName(), quantity, unitPriceCents, productVersion);
  }

  public LoggedOrder logged() {
    return new LoggedOrder(
        number,
        orderId,
        holdId,
        name,
        quantity,
        unitPriceCents,
        productVersion,
        placedAtMs,
        logIndex,
        hash.toString());
  }
}
