package toystore.sell.cli.setup;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import toystore.internal.stored.catalog.Unlimited;

/** Reads a quantity that may be unlimited, and returns it as the API takes it. */
public final class QuantityConverter implements ITypeConverter<Object> {
  @Override
  public Object convert(String text) {
    try {
      return text.equalsIgnoreCase(Unlimited.WORD) ? Unlimited.WORD : Long.valueOf(text);
    } catch (NumberFormatException _) {
      throw new TypeConversionException("'" + text + "' is neither a whole number nor unlimited");
    }
  }
}
