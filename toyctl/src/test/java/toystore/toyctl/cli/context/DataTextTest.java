package toystore.toyctl.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import toystore.internal.codec.Json;
import toystore.productfile.CsvForm;
import toystore.productfile.SpreadsheetText;

class DataTextTest {
  static final List<String> TEXTS =
      List.of(
          ("0x1F|0o17|0b11|007|1e3|1_000|12:30|.inf|.NaN|2027-01-02|2027-01-02T03:04:05Z|~|<<|=|null|No"
                  + "|oFF|y|-|- a|? a|a: b|a #b|*a|!a|%a|'a|\"a\"|a,b|=1+1|'=1|\n=1|\t@a| a |a\n|a\n\n"
                  + "| a\nb|a\r\nb|a\u0085b|a\u2028b|a\u3000|\ufeffa|a\u007f|a\u0000|a\\n|🧸|Bär|")
              .split("\\|", -1));

  @ParameterizedTest
  @DisplayName("Readers of YAML, CSV and JSON get a user's text back, as a value and as a key")
  @FieldSource("TEXTS")
  void textStaysText(String text) throws IOException {
    Map<String, String> data = Map.of(text.isEmpty() ? "key" : text, text);

    assertThat(new Yaml().<Object>load(DataText.yaml(data) + "\n")).isEqualTo(data);
    assertThat(Json.mapper().readValue(DataText.json(data), Object.class)).isEqualTo(data);
    if (!text.isEmpty()) {
      JsonNode rows =
          CsvMapper.builder()
              .enable(CsvReadFeature.WRAP_AS_ARRAY)
              .build()
              .readTree(DataText.csv(data, true, CsvForm.COMMAS) + "\n");
      assertThat(rows)
          .hasSize(2)
          .extracting(row -> row.get(0).asString())
          .noneMatch(cell -> cell.matches("(?s)[-=+@\t\r\n].*"))
          .map(SpreadsheetText::unescape)
          .containsOnly(text);
    }
  }

  @Test
  @DisplayName("YAML quotes what any of its versions would not read as text, and leaves words bare")
  void yamlQuotesOnlyWhereNeeded() {
    assertThat(DataText.yaml(List.of("0o17", "1e3", "=", "order-1", "Paper Kite", "/var/log")))
        .isEqualTo("- \"0o17\"\n- \"1e3\"\n- \"=\"\n- order-1\n- Paper Kite\n- /var/log");
  }

  @Test
  @DisplayName("An empty list is an empty CSV text")
  void emptyListIsEmptyCsv() {
    assertThat(DataText.csv(List.of(), true, CsvForm.COMMAS)).isEmpty();
  }

  @Test
  @DisplayName("A list in a cell stays the same JSON, and has no formula after either separator")
  void listHasNoFormula() throws IOException {
    Map<String, Object> data = Map.of("lines", List.of("a;=1+1", "b,=1+1"));

    String commas = DataText.csv(data, false, CsvForm.COMMAS);

    assertThat(commas).doesNotContain(";");
    String cell =
        CsvMapper.builder()
            .enable(CsvReadFeature.WRAP_AS_ARRAY)
            .build()
            .readTree(commas)
            .at("/0/0")
            .asString();
    assertThat(Json.mapper().readValue(cell, Object.class)).isEqualTo(data.get("lines"));
    assertThat(DataText.csv(data, false, CsvForm.SEMICOLONS)).doesNotContainPattern("[;,][\" ]*=");
  }
}
