package toystore.protocol.api;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import toystore.protocol.codec.JsonWritable;

/**
 * A product as clients see it.
 *
 * @param quantity the number of units that can be bought now. Units that are held for requests in
 *     progress, or reserved by checkouts, do not count
 */
@SuppressWarnings("deprecation") // JsonWritable is part of the released API.
public record Product(String name, Price price, long quantity) implements JsonWritable {
  @Override
  public void write(JsonGenerator out) throws IOException {
    out.writeStartObject();
    out.writeStringField("name", name);
    out.writeNumberField("price", price.amount());
    out.writeNumberField("quantity", quantity);
    out.writeEndObject();
  }

  /**
   * A product and its version, which increases by one with each change that clients can see.
   *
   * @param retired whether the product is no longer sold; clients then see no such product
   */
  public record Versioned(Product product, long version, boolean retired) {
    public Versioned(Product product, long version) {
      this(product, version, false);
    }
  }
}
