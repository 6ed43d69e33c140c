package toystore.toyctl.cli.calloff;

import org.jspecify.annotations.Nullable;

/** What the box office notes in the reference of a checkout that no shop has made. */
final class OfficeReferences {
  private OfficeReferences() {}

  /** The old tickets of an exchange are cancelled without paying back, before it is confirmed. */
  static boolean isExchange(@Nullable String reference) {
    return reference != null && reference.startsWith("exchange:");
  }

  /** Nobody has paid for these tickets. */
  static boolean isFree(@Nullable String reference) {
    return reference != null && (reference + ":").startsWith("counter:free:");
  }

  /** The buyer has paid, but the shop has no payment that it could return. */
  static boolean isPaidAtCounter(@Nullable String reference) {
    return isExchange(reference)
        || (reference != null && reference.matches("(?s)counter:(cash|card)(:.*)?"));
  }
}
