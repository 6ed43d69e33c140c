package toystore.internal.call;

import static java.util.Objects.requireNonNull;

import toystore.internal.codec.Json;
import toystore.internal.http.Data;

/**
 * An answer in the form in which it travels. A front end passes such bytes on to its client, and
 * saves the time for decoding and encoding them again.
 *
 * @param <T> what the bytes encode
 */
@SuppressWarnings({"ArrayRecordComponent", "UnusedTypeParameter"}) // never compared
public record Encoded<T>(byte[] bytes) {
  public static <T> Encoded<T> json(T value) {
    return new Encoded<>(Json.toJson(requireNonNull(value)));
  }

  /** The body of a successful response of the public API. */
  public static <T> Encoded<Data<T>> data(T data) {
    return json(new Data<>(data));
  }
}
