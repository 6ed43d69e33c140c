package toystore.protocol.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;

/**
 * A value that writes its own JSON. Only released classes of the public API implement it.
 *
 * @deprecated pass the value to {@link Json#toJson} or to any mapper of Jackson
 */
@Deprecated
public interface JsonWritable extends JsonSerializable {
  /** Writes the JSON of this value. */
  void write(JsonGenerator out) throws IOException;

  @Override
  default void serialize(JsonGenerator out, SerializerProvider types) throws IOException {
    write(out);
  }

  @Override
  default void serializeWithType(JsonGenerator out, SerializerProvider types, TypeSerializer typed)
      throws IOException {
    write(out);
  }
}
