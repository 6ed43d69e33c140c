package toystore.sell.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import toystore.client.internal.ApiJson;
import toystore.internal.stored.catalog.SetupChange;
import toystore.internal.stored.catalog.SetupField;
import toystore.protocol.api.PoolUse;
import toystore.protocol.api.ProductChange;

class SetupWordsTest {
  private record Example(Object value, String json) {}

  @ParameterizedTest
  @EnumSource
  @DisplayName("ProductChange has each field of a setup, under the name of the API")
  void typedChangeHasEachField(SetupField field) {
    Example example =
        switch (field.kind()) {
          case USES ->
              new Example(List.of(new PoolUse("Hall", 2)), "[{\"name\":\"Hall\",\"quantity\":2}]");
          case TIME -> new Example(SetupChange.NO_TIME, "\"none\"");
          case FLAG -> new Example(false, "false");
          case NUMBER -> new Example(0, "0");
          case TEXT -> new Example("", "\"\"");
        };
    SetupChange setup = SetupField.read(each -> each == field ? example.value() : null);

    assertThat(ApiJson.fields(SetupWords.withSetup(ProductChange.set("Tux"), setup)))
        .hasToString(
            "{\"action\":\"set\",\"name\":\"Tux\",\"%s\":%s}".formatted(field, example.json()));
  }
}
