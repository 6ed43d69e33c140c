package toystore.sell.cli.setup;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import toystore.internal.stored.catalog.Unlimited;

/** Reads a quantity that may be unlimited. */
public final class QuantityConverter implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    try {
      return text.equalsIgnoreCase(Unlimited.WORD) ? Unlimited.UNITS : Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new TypeConversionException("'" + text + "' is neither a whole number nor unlimited");
    }
  }
}
