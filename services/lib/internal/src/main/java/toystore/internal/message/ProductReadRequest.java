package toystore.internal.message;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;
import toystore.internal.http.ShortProduct;

/**
 * A request of a front end to the catalog for products that are not in the cache of the front end.
 */
public record ProductReadRequest(List<String> names) implements CborRecord {
  public ProductReadRequest {
    names = List.copyOf(names);
  }

  /** The answers of the catalog, one for each requested name, in the same order. */
  public record Answers(List<Answer> answers) implements CborRecord {
    public Answers {
      answers = List.copyOf(answers);
    }
  }

  /**
   * The state of one product that clients may currently see.
   *
   * @param product the product and its version, or null if no product has the requested name
   * @param cacheable false while the catalog is sending invalidations of the product. In this case,
   *     the front end must not cache the answer, because the invalidation can arrive before the
   *     answer
   * @param suggestion the most similar product name if no product has the requested name; null if
   *     the product exists or if no name is similar
   */
  public record Answer(
      ShortProduct.@Nullable Versioned product, boolean cacheable, @Nullable String suggestion)
      implements CborRecord {}
}
