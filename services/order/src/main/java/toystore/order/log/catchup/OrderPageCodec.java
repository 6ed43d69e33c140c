package toystore.order.log.catchup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import toystore.db.log.LogPosition;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.RecordCodec;
import toystore.internal.codec.RecordShape;
import toystore.internal.codec.RunningHash;
import toystore.internal.stored.order.LoggedOrder;
import toystore.order.log.archive.ArchivedRange;
import toystore.order.log.table.OrderRowChange;

/**
 * The binary form in which an {@link OrderPage} travels between replicas: one version byte,
 * followed by the page as CBOR. Pages are never stored in a file.
 *
 * <p>This class writes format 3, and also reads the older formats 1 and 2. A replica of release
 * 2.0.0 still sends a page in an older format whenever that format can express all of the page's
 * content.
 */
public final class OrderPageCodec {
  private static final int VERSION = 1;
  private static final int VERSION_WITH_ARCHIVE = 2;
  private static final byte VERSION_AS_RECORD = 3;
  private static final RecordShape ROW = RecordShape.of(LoggedOrder.class);
  private static final int MAX_NAME_BYTES = 1_024;

  private OrderPageCodec() {}

  public static byte[] encode(OrderPage page) {
    return CborWriter.bytes(VERSION_AS_RECORD, out -> RecordCodec.write(out, page));
  }

  /**
   * Reads what {@link #encode} wrote.
   *
   * @throws IOException if the bytes are damaged, or have the format of another version of the
   *     store
   */
  public static OrderPage decode(byte[] bytes) throws IOException {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int version = in.readByte();
      if (version == VERSION_AS_RECORD) {
        return CborReader.read(bytes, 1, cbor -> cbor.record(OrderPage.class));
      }
      if (version != VERSION && version != VERSION_WITH_ARCHIVE) {
        throw new IOException(
            "a page of missed orders has version "
                + version
                + ", this node reads up to "
                + VERSION_AS_RECORD);
      }
      LogPosition position = new LogPosition(in.readLong(), in.readLong());
      OrderRowChange.Time time = new OrderRowChange.Time(in.readLong(), in.readLong());
      boolean complete = in.readBoolean();
      int rowCount = readCount(in, bytes.length);
      List<LoggedOrder> rows = new ArrayList<>(rowCount);
      for (int i = 0; i < rowCount; i++) {
        rows.add(readRow(in));
      }
      int tombstoneCount = readCount(in, bytes.length);
      List<OrderRowChange.Tombstoned> tombstones = new ArrayList<>(tombstoneCount);
      for (int i = 0; i < tombstoneCount; i++) {
        tombstones.add(new OrderRowChange.Tombstoned(readUuid(in), in.readLong(), in.readLong()));
      }
      OrderPage.Key next = new OrderPage.Key(0, rows.isEmpty() ? 0 : rows.getLast().number() + 1);
      List<ArchivedRange> ranges = List.of();
      if (version == VERSION_WITH_ARCHIVE) {
        next = new OrderPage.Key(in.readLong(), in.readLong());
        ranges = CborReader.read(in.readAllBytes(), 0, cbor -> cbor.records(ArchivedRange.class));
      }
      if (in.read() >= 0) {
        throw new IOException("a page of missed orders is damaged: bytes follow its end");
      }
      return new OrderPage(position, time, complete, ranges, rows, tombstones, next);
    }
  }

  /**
   * Reads the length of a list. Each element takes more than one byte, so a length above the page's
   * size in bytes means that the page is damaged.
   */
  private static int readCount(DataInputStream in, int bytes) throws IOException {
    int count = in.readInt();
    if (count < 0 || count > bytes) {
      throw new IOException("a page of missed orders is damaged: " + count + " elements");
    }
    return count;
  }

  private static LoggedOrder readRow(DataInputStream in) throws IOException {
    @Nullable Object[] values = new Object[ROW.fields().size()];
    for (int i = 0; i < ROW.required(); i++) {
      RecordShape.Field field = ROW.fields().get(i);
      values[i] =
          switch (field.type()) {
            case Class<?> c when c == long.class -> in.readLong();
            case Class<?> c when c == int.class -> in.readInt();
            case Class<?> c when c == UUID.class -> readUuid(in);
            default ->
                field.column().equals("hash")
                    ? RunningHash.hex(in.readNBytes(RunningHash.BYTES))
                    : readName(in);
          };
    }
    return (LoggedOrder) ROW.create(values);
  }

  private static String readName(DataInputStream in) throws IOException {
    int length = in.readUnsignedShort();
    if (length > MAX_NAME_BYTES) {
      throw new IOException("a page of missed orders is damaged: a name of " + length + " bytes");
    }
    return new String(in.readNBytes(length), UTF_8);
  }

  private static UUID readUuid(DataInputStream in) throws IOException {
    return new UUID(in.readLong(), in.readLong());
  }
}
