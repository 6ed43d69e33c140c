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
 * Holds Jackson's mapper for CBOR. The mapper is created on first use, because its creation is
 * slow.
 *
 * <p>Replicas store the bytes that this mapper writes, and compare hashes of these bytes with
 * replicas that may run another release. So the encoding must never change, and the mapper
 * overrides each default of Jackson that differs from the stored encoding.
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
                  // Keep the encoding that stored data already have for negative numbers of over 64
                  // bits. It is off by one from the CBOR standard.
                  .disable(CBORWriteFeature.ENCODE_USING_STANDARD_NEGATIVE_BIGINT_ENCODING)
                  .disable(CBORReadFeature.DECODE_USING_STANDARD_NEGATIVE_BIGINT_ENCODING)
                  .addDecorator((_, out) -> new RecordsWithoutLength(out))
                  .build()));

  private StoredCbor() {}

  /**
   * A generator for the records that Jackson serializes as arrays. It gives each such array an
   * indefinite length, so the array has an end marker instead of a length prefix.
   */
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
