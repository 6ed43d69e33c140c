package toystore.productfile;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;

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

  /** A number that has a decimal point, with the mark of this form. */
  public String decimal(String number) {
    return number.replace('.', decimalMark);
  }

  /**
   * Writes rows, without the final line break.
   *
   * @param rows their cells are numbers, or texts that {@link SpreadsheetText} has escaped
   */
  public String text(List<? extends List<?>> rows) {
    StringWriter text = new StringWriter();
    try (CsvGenerator out = new CsvFactory().createGenerator(text)) {
      out.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
      for (List<?> row : rows) {
        out.writeStartArray();
        for (Object cell : row) {
          if (cell instanceof Number) {
            // In quotation marks, some spreadsheets would take it for a text.
            out.writeRawValue(decimal(cell.toString()));
          } else {
            out.writeString(cell.toString());
          }
        }
        out.writeEndArray();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the data cannot be written as CSV", e);
    }
    return text.getBuffer().substring(0, Math.max(0, text.getBuffer().length() - 1));
  }
}
