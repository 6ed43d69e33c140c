package toystore.internal.stored.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.SequenceWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;
import tools.jackson.dataformat.csv.CsvWriteFeature;
import toystore.internal.codec.JacksonCalls;
import toystore.internal.codec.Json;
import toystore.internal.codec.RecordShape;
import toystore.internal.codec.StrictMapper;
import toystore.internal.stored.catalog.SaleSetup;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.order.LoggedOrder;

/**
 * Reads and writes the CSV files of a backup. Each file has a header line with the names of the
 * columns, which are the fields of a record. An older file may lack the columns of fields that were
 * added later. An unknown column is refused, because a restore would lose its data. An empty cell
 * without quotes is null. A sale setup is stored as JSON in one cell.
 *
 * @param <T> the type of a row
 */
final class BackupCsv<T> {
  private static final CsvMapper MAPPER =
      StrictMapper.build(
          CsvMapper.builder()
              .disable(
                  CsvReadFeature.FAIL_ON_MISSING_HEADER_COLUMNS,
                  CsvReadFeature.FAIL_ON_DUPLICATE_HEADER_COLUMNS)
              .enable(CsvReadFeature.EMPTY_UNQUOTED_STRING_AS_NULL)
              .enable(CsvWriteFeature.ALWAYS_QUOTE_EMPTY_STRINGS)
              .addModule(asJson(SaleSetup.class))
              .addModule(asJson(SetupChange.class))
              .annotationIntrospector(new Json.DeclaredNulls()));

  static final BackupCsv<LoggedOrder> ORDERS = new BackupCsv<>(LoggedOrder.class);

  static final BackupCsv<Stock> PRODUCTS = new BackupCsv<>(Stock.class);

  static final BackupCsv<ProductChangeLine> CHANGES = new BackupCsv<>(ProductChangeLine.class);

  private final Class<T> type;
  private final CsvSchema schema;

  BackupCsv(Class<T> type) {
    this.type = type;
    this.schema =
        CsvSchema.builder()
            .addColumns(
                RecordShape.of(type).fields().stream().map(RecordShape.Field::column).toList(),
                CsvSchema.ColumnType.STRING)
            .setUseHeader(true)
            .setReorderColumns(true)
            .build();
  }

  private static <V> SimpleModule asJson(Class<V> nested) {
    return new SimpleModule(nested.getName())
        .addSerializer(
            nested,
            new ValueSerializer<V>() {
              @Override
              public void serialize(V value, JsonGenerator out, SerializationContext unused) {
                out.writeString(new String(Json.toJson(value), UTF_8));
              }
            })
        .addDeserializer(
            nested,
            new ValueDeserializer<V>() {
              @Override
              public V deserialize(JsonParser in, DeserializationContext unused) {
                try {
                  return Json.fromJson(in.getString().getBytes(UTF_8), nested);
                } catch (IOException e) {
                  throw JacksonIOException.construct(e);
                }
              }
            });
  }

  /** Opens a writer on the stream. Closing the writer closes the stream. */
  Writer<T> write(OutputStream out) throws IOException {
    var writer =
        MAPPER.writerFor(type).with(schema).without(SerializationFeature.FLUSH_AFTER_WRITE_VALUE);
    return new Writer<>(JacksonCalls.get(() -> writer.writeValues(out)));
  }

  /** Opens a reader on the stream. Closing the reader closes the stream. */
  Reader<T> read(InputStream in) throws IOException {
    var reader = MAPPER.readerFor(type).with(schema);
    return new Reader<>(JacksonCalls.get(() -> reader.<T>readValues(new BoundedLines(in))));
  }

  /** Writes the rows of one file. */
  static final class Writer<T> implements Closeable {
    private final SequenceWriter rows;

    private Writer(SequenceWriter rows) {
      this.rows = rows;
    }

    void write(T row) throws IOException {
      JacksonCalls.run(() -> rows.write(row));
    }

    void writeAll(List<T> page) throws IOException {
      JacksonCalls.run(() -> rows.writeAll(page));
    }

    void flush() throws IOException {
      JacksonCalls.run(rows::flush);
    }

    @Override
    public void close() throws IOException {
      JacksonCalls.run(rows::close);
    }
  }

  /** Reads the rows of one file. */
  static final class Reader<T> implements Closeable {
    private final MappingIterator<T> rows;

    private Reader(MappingIterator<T> rows) {
      this.rows = rows;
    }

    /** Returns a reader that has no rows. */
    static <T> Reader<T> empty() {
      return new Reader<>(MappingIterator.emptyIterator());
    }

    boolean hasNext() throws IOException {
      return JacksonCalls.get(rows::hasNextValue);
    }

    T next() throws IOException {
      return JacksonCalls.get(rows::nextValue);
    }

    List<T> readAll() throws IOException {
      return JacksonCalls.get(rows::readAll);
    }

    @Override
    public void close() throws IOException {
      JacksonCalls.run(rows::close);
    }
  }
}
