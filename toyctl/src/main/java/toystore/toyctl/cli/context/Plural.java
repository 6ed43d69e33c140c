package toystore.toyctl.cli.context;

/** Formats a count with the singular or plural of a noun, such as "1 order" or "2 orders". */
public final class Plural {
  private Plural() {}

  public static String of(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
