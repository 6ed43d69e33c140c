package toystore.protocol.backup;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.SequenceWriter;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import toystore.protocol.codec.Json;
import toystore.protocol.codec.RecordShape;
import toystore.protocol.codec.StrictMapper;
import toystore.protocol.message.LoggedOrder;
import toystore.protocol.message.Stock;

/**
 * The CSV files of a backup. Each file has a header line with the names of the columns, which are
 * the fields of a record. An older file may lack the columns of added fields. An unknown column is
 * refused, because a restore would lose it. An empty cell without quotes is null.
 *
 * @param <T> the type of a row
 */
final class BackupCsv<T> {
  private static final CsvMapper MAPPER =
      StrictMapper.build(
          CsvMapper.builder()
              .disable(CsvParser.Feature.FAIL_ON_MISSING_HEADER_COLUMNS)
              .enable(CsvParser.Feature.EMPTY_UNQUOTED_STRING_AS_NULL)
              .enable(CsvGenerator.Feature.ALWAYS_QUOTE_EMPTY_STRINGS)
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

  /** Closing the writer closes the stream. */
  SequenceWriter write(OutputStream out) throws IOException {
    return MAPPER.writerFor(type).with(schema).writeValues(out);
  }

  /** Closing the iterator closes the stream. */
  MappingIterator<T> read(InputStream in) throws IOException {
    return MAPPER.readerFor(type).with(schema).readValues(in);
  }
}
