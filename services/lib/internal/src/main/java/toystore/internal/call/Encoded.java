package toystore.internal.call;

import static java.util.Objects.requireNonNull;

import toystore.internal.codec.Json;
import toystore.internal.http.Data;

/**
 * An answer that is still encoded. A front end passes these bytes on to its client, and so saves
 * the time for decoding and encoding them again.
 *
 * @param <T> the type that the bytes encode
 */
@SuppressWarnings({"ArrayRecordComponent", "UnusedTypeParameter"}) // instances are never compared
public record Encoded<T>(byte[] bytes) {
  public static <T> Encoded<T> json(T value) {
    return new Encoded<>(Json.toJson(requireNonNull(value)));
  }

  /** Encodes a value as the body of a successful response of the public API. */
  public static <T> Encoded<Data<T>> data(T data) {
    return json(new Data<>(data));
  }
}
