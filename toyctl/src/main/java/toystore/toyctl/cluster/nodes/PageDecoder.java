package toystore.toyctl.cluster.nodes;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.CborDecoder;
import toystore.internal.codec.CborReader;

/**
 * Decodes pages of rows from CBOR, and caches the last page. When replicas are compared, they
 * usually send the same bytes for a page, so the page is decoded only once.
 */
final class PageDecoder<T> {
  private final CborDecoder<List<T>> decoder;
  private byte @Nullable [] last;
  private List<T> rows = List.of();

  PageDecoder(CborDecoder<List<T>> decoder) {
    this.decoder = decoder;
  }

  synchronized List<T> rows(byte[] page) throws IOException {
    if (!Arrays.equals(page, last)) {
      rows = List.copyOf(CborReader.read(page, 0, decoder));
      last = page;
    }
    return rows;
  }
}
