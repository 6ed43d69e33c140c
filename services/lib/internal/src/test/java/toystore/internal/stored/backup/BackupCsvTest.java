package toystore.internal.stored.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import toystore.protocol.api.Added;

class BackupCsvTest {
  record Row(
      long number, String name, @Added @Nullable String customerId, @Added @Nullable Long limit) {}

  private static final BackupCsv<Row> CSV = new BackupCsv<>(Row.class);

  private static List<Row> read(String text) throws IOException {
    return CSV.read(new ByteArrayInputStream(text.getBytes(UTF_8))).readAll();
  }

  @Test
  @DisplayName("A file from before a field was added is read without the field")
  void readsOlderFile() throws IOException {
    assertThat(read("number,name\n1,Tux\n")).containsExactly(new Row(1, "Tux", null, null));
  }

  @Test
  @DisplayName("Added fields keep their values, and null differs from every text")
  void keepsAddedFields() throws IOException {
    List<Row> rows = new ArrayList<>();
    for (String text : Arrays.asList(null, "", " ", "null", "a,\"b\"\n")) {
      rows.add(new Row(1, "Tux", text, null));
      rows.add(new Row(2, "Tux", text, 0L));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var writer = CSV.write(bytes)) {
      writer.writeAll(rows);
    }
    assertThat(read(bytes.toString(UTF_8))).isEqualTo(rows);
  }

  @Test
  @DisplayName("A file with an unknown column, or without a required value, is refused")
  void refusesOtherColumns() {
    for (String text :
        List.of(
            "number,name,colour\n1,Tux,red\n",
            "number\n1\n",
            "number,name\n1\n",
            "number,name\n1,\n",
            "number,name\n,Tux\n")) {
      assertThatThrownBy(() -> read(text)).as(text).isInstanceOf(IOException.class);
    }
  }

  @Test
  @DisplayName("The failure of a stream reaches the caller unchanged")
  void failureOfStreamIsPassedOn() throws IOException {
    IOException full = new IOException("No space left on device");
    OutputStream disk =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw full;
          }
        };
    var writer = new BackupCsv<>(Texts.class).write(disk);
    Texts large = new Texts("x".repeat(100_000), "y");

    assertThatThrownBy(() -> writer.write(large)).isSameAs(full);
  }

  record Texts(String first, String last) {}

  @Test
  @DisplayName(
      "Text with headers, quotes and line ends stays text, in the first and the last column")
  void textStaysText() throws IOException {
    long seed = Long.getLong("seed", System.nanoTime());
    System.out.println("BackupCsvTest: -Dseed=" + seed);
    Random random = new Random(seed);
    List<String> pieces =
        List.of(
            "first,last",
            "\n",
            "\r",
            "\"",
            ",",
            "#",
            "\\",
            " ",
            "\t",
            "\0",
            "\ufeff",
            "\u0085",
            "\u2028",
            "null",
            "é",
            "🎫",
            "x".repeat(61));
    Supplier<String> text =
        () ->
            random
                .ints(random.nextInt(6), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    List<Texts> rows =
        Stream.generate(() -> new Texts(text.get(), text.get()))
            .limit(Integer.getInteger("rows", 50_000))
            .toList();
    BackupCsv<Texts> csv = new BackupCsv<>(Texts.class);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var writer = csv.write(bytes)) {
      writer.writeAll(rows);
    }

    try (var read = csv.read(new ByteArrayInputStream(bytes.toByteArray()))) {
      for (Texts row : rows) {
        assertThat(read.next()).isEqualTo(row);
      }
      assertThat(read.hasNext()).isFalse();
    }
  }
}
