package toystore.internal.call;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import toystore.internal.codec.CborReader;
import toystore.internal.codec.CborWriter;
import toystore.internal.codec.Json;
import toystore.internal.codec.RecordCodec;
import toystore.internal.message.MessageCodec;

/** Encodes the request or the answer of a {@link Call} as a body, and decodes it again. */
public record Encoding<T>(String contentType, Function<T, byte[]> writer, Reader<T> reader)
    implements Call.RequestForm<T> {
  private static final String JSON = "application/json";
  private static final String CBOR = "application/cbor";

  @FunctionalInterface
  public interface Reader<T> {
    T read(byte[] body) throws IOException;
  }

  public static <T> Encoding<T> json(Class<T> type) {
    return json(body -> Json.fromJson(body, type));
  }

  public static <T> Encoding<T> json(Reader<T> reader) {
    return new Encoding<>(JSON, Json::toJson, reader);
  }

  public static <T> Encoding<T> cbor(Class<T> type) {
    return cbor(MessageCodec::toCbor, body -> MessageCodec.fromCbor(body, type));
  }

  public static <T> Encoding<T> cbor(Function<T, byte[]> writer, Reader<T> reader) {
    return new Encoding<>(CBOR, writer, reader);
  }

  /** Returns the CBOR encoding for a list of records. */
  static <T> Encoding<List<T>> records(Class<T> type) {
    return cbor(
        list -> CborWriter.bytes(out -> out.list(list, RecordCodec::write)),
        body -> CborReader.read(body, 0, in -> in.records(type)));
  }

  /** Returns an encoding that passes JSON bytes through without decoding them. */
  public static <T> Encoding<Encoded<T>> encodedJson() {
    return new Encoding<>(JSON, Encoded::bytes, Encoded::new);
  }

  /** Returns an encoding that passes CBOR bytes through without decoding them. */
  public static <T> Encoding<Encoded<T>> encodedCbor() {
    return cbor(Encoded::bytes, Encoded::new);
  }

  public byte[] write(T value) {
    return writer.apply(value);
  }

  public T read(byte[] body) throws IOException {
    return reader.read(body);
  }
}
