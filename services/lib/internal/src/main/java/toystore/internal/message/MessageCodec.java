package toystore.internal.message;

import java.io.IOException;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborRecord;
import toystore.internal.codec.CborValue;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.JacksonCalls;

/**
 * Encodes messages between processes, and entries of the Raft log, as CBOR. A {@link CborValue}
 * encodes itself. Jackson encodes all other values.
 */
public final class MessageCodec {
  private MessageCodec() {}

  public static byte[] toCbor(Object message) {
    return message instanceof CborValue value
        ? CborWriter.bytes(OldMessageForms.toSend(value))
        : StoredCbor.MAPPER.writeValueAsBytes(message);
  }

  /**
   * Reads a message from another process of the store.
   *
   * @throws IOException if the bytes are not a message of this type
   */
  public static <T> T fromCbor(byte[] bytes, Class<T> type) throws IOException {
    if (!CborRecord.class.isAssignableFrom(type)) {
      return JacksonCalls.get(() -> StoredCbor.MAPPER.readValue(bytes, type));
    }
    T old = OldMessageForms.read(bytes, type);
    return old != null ? old : CborReader.read(bytes, 0, in -> in.record(type));
  }
}
