package toystore.internal.message;

import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborRecord;

/**
 * A request of a front end to the catalog for a page of products with their versions, in the state
 * that clients may currently see. The answer is a {@link ProductReadRequest.Answers} that contains
 * existing products only.
 *
 * @param after the name of the last product before the page, or null for the first page
 * @param limit the largest number of products in the answer
 */
public record ProductPageRequest(@Nullable String after, int limit) implements CborRecord {}
