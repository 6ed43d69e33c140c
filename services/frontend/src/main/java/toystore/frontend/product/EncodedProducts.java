package toystore.frontend.product;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.internal.http.Data;
import toystore.internal.http.ShortProduct;

/**
 * Remembers how recent products were encoded, so that repeated queries need not encode them again.
 * The caller supplies the state of the product, so this class can never return an outdated one.
 * Each name has a fixed slot in a small table; a look-up takes no lock and allocates nothing.
 */
final class EncodedProducts {
  private static final int SLOTS = 1_024;

  private final AtomicReferenceArray<@Nullable Encoded> slots = new AtomicReferenceArray<>(SLOTS);

  /** The entity tag and the body of a response. Nobody may change the body. */
  record Encoded(ShortProduct.Versioned state, Header tag, byte[] json) {}

  Encoded of(ShortProduct.Versioned state) {
    int slot = Math.floorMod(state.product().name().hashCode(), SLOTS);
    Encoded known = slots.get(slot);
    if (known != null && known.state().equals(state)) {
      return known;
    }
    Encoded encoded =
        new Encoded(
            state,
            HeaderValues.createCached(HeaderNames.ETAG, "\"" + state.version() + "\""),
            Json.toJson(new Data<>(state.product())));
    slots.set(slot, encoded);
    return encoded;
  }
}
