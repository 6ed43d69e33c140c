package toystore.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.protocol.api.Added;

class AddedFlagTest {
  record Plain(long number, @Added boolean first, @Added boolean second) implements CborRecord {}

  record Boxed(long number, @Added @Nullable Boolean first, @Added @Nullable Boolean second)
      implements CborRecord {}

  @ParameterizedTest
  @CsvSource({",", "true,", ",true", "true,true"})
  @DisplayName("An added boolean has the CBOR and the JSON of a field that is true or null")
  void falseIsStoredAsNull(@Nullable Boolean first, @Nullable Boolean second) throws IOException {
    var boxed = new Boxed(0, first, second);
    var plain = new Plain(0, first != null, second != null);
    byte[] cbor = CborWriter.bytes(boxed);
    byte[] json = Json.toJson(boxed);

    assertThat(CborWriter.bytes(plain)).isEqualTo(cbor);
    assertThat(RecordCodec.addedBytes(plain)).isEqualTo(RecordCodec.addedBytes(boxed));
    assertThat(Json.toJson(plain)).asString(UTF_8).isEqualTo(new String(json, UTF_8));
    Plain read = CborReader.read(cbor, 0, in -> in.record(Plain.class));
    assertThat(read).isEqualTo(plain);
    assertThat(Json.fromJson(json, Plain.class)).isEqualTo(plain);
  }
}
