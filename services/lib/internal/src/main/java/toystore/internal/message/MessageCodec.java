package toystore.internal.message;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.StrictMapper;

/**
 * Encodes messages between processes, and entries of the Raft log, as CBOR. A {@link CborValue}
 * encodes itself. Jackson encodes all other values.
 */
public final class MessageCodec {
  private MessageCodec() {}

  /** Holds the mapper, which is created on first use because the creation takes long. */
  private static final class Reflective {
    /**
     * The mapper does not detect repeated fields, because remembering the names of fields would
     * take time.
     */
    static final ObjectMapper MAPPER = StrictMapper.build(CBORMapper.builder());

    private Reflective() {}
  }

  public static byte[] toCbor(Object message) {
    try {
      return message instanceof CborValue value
          ? CborWriter.bytes(OldMessageForms.toSend(value))
          : Reflective.MAPPER.writeValueAsBytes(message);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot encode a " + message.getClass().getSimpleName(), e);
    }
  }

  /**
   * Reads a message from another process of the store.
   *
   * @throws IOException if the bytes are not a message of this type
   */
  public static <T> T fromCbor(byte[] bytes, Class<T> type) throws IOException {
    if (!CborRecord.class.isAssignableFrom(type)) {
      return Reflective.MAPPER.readValue(bytes, type);
    }
    T old = OldMessageForms.read(bytes, type);
    return old != null ? old : CborReader.read(bytes, 0, in -> in.record(type));
  }
}
