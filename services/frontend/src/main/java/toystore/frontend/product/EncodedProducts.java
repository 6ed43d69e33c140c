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
 * Caches the JSON of recently read products, so that repeated queries need not encode them again.
 * The caller supplies the product's current state, and cached JSON is used only if it encodes an
 * equal state, so it is never outdated. Each name maps to a fixed slot in a small table; a look-up
 * takes no lock and allocates nothing.
 */
final class EncodedProducts {
  private static final int SLOTS = 1_024;

  private final AtomicReferenceArray<@Nullable Encoded> slots = new AtomicReferenceArray<>(SLOTS);

  /**
   * The entity tag and the body of the response for one state of a product. Callers must not modify
   * the body, because it is shared.
   */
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
