package toystore.toyctl.cli.context;

/** Numbers with their nouns. */
public final class Plural {
  private Plural() {}

  public static String of(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
