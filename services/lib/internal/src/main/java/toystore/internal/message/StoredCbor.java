package toystore.internal.message;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.cbor.CBORFactory;
import tools.jackson.dataformat.cbor.CBORMapper;
import tools.jackson.dataformat.cbor.CBORReadFeature;
import tools.jackson.dataformat.cbor.CBORWriteFeature;
import toystore.internal.codec.StrictMapper;

/**
 * Holds the mapper for CBOR, which is created on first use because the creation takes long.
 *
 * <p>Replicas store the mapper's bytes and compare their hashes, also with replicas of another
 * release. So the mapper must keep the store's form wherever Jackson's default differs from it.
 */
final class StoredCbor {
  /**
   * The mapper does not detect repeated fields, because remembering the names of fields would take
   * time.
   */
  static final ObjectMapper MAPPER =
      StrictMapper.build(
          CBORMapper.builder(
              CBORFactory.builder()
                  // In the store's form, a negative number of over 64 bits is off by one from the
                  // standard.
                  .disable(CBORWriteFeature.ENCODE_USING_STANDARD_NEGATIVE_BIGINT_ENCODING)
                  .disable(CBORReadFeature.DECODE_USING_STANDARD_NEGATIVE_BIGINT_ENCODING)
                  .addDecorator((_, out) -> new RecordsWithoutLength(out))
                  .build()));

  private StoredCbor() {}

  /** Writes a record that has the shape of an array with an end mark, and not with its length. */
  private static final class RecordsWithoutLength extends JsonGeneratorDelegate {
    RecordsWithoutLength(JsonGenerator out) {
      super(out);
    }

    @Override
    public JsonGenerator writeStartArray(Object value, int length) {
      return value instanceof Record
          ? super.writeStartArray(value)
          : super.writeStartArray(value, length);
    }
  }
}
