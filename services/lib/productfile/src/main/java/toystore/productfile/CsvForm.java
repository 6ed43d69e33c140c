package toystore.productfile;

import java.io.StringWriter;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.csv.CsvFactory;
import tools.jackson.dataformat.csv.CsvSchema;

/** The forms of CSV that spreadsheets expect, which depend on the user's language. */
public enum CsvForm {
  COMMAS(',', '.'),
  /** For languages with a decimal comma, such as German and French. */
  SEMICOLONS(';', ',');

  private final char separator;
  private final char decimalMark;

  CsvForm(char separator, char decimalMark) {
    this.separator = separator;
    this.decimalMark = decimalMark;
  }

  /** Replaces the decimal point of a number with the decimal mark of this form. */
  public String decimal(String number) {
    return number.replace('.', decimalMark);
  }

  /**
   * Returns the rows as CSV text, without the final line break.
   *
   * @param rows each cell is a number, or a text that {@link SpreadsheetText} has escaped
   */
  public String text(List<? extends List<?>> rows) {
    StringWriter text = new StringWriter();
    var withSeparator =
        new ObjectWriteContext.Base() {
          @Override
          public CsvSchema getSchema() {
            return CsvSchema.emptySchema().withColumnSeparator(separator);
          }
        };
    try (JsonGenerator out = new CsvFactory().createGenerator(withSeparator, text)) {
      for (List<?> row : rows) {
        out.writeStartArray();
        for (Object cell : row) {
          if (cell instanceof Number) {
            // Write a number without quotation marks. Some spreadsheets read a quoted number as
            // text.
            out.writeRawValue(decimal(cell.toString()));
          } else {
            out.writeString(cell.toString());
          }
        }
        out.writeEndArray();
      }
    }
    return text.getBuffer().substring(0, Math.max(0, text.getBuffer().length() - 1));
  }
}
