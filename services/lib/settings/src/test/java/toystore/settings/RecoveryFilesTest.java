package toystore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import toystore.settings.RecoveryFiles.End;

class RecoveryFilesTest {
  /** Each end is written as term/index/applied. */
  @ParameterizedTest
  @DisplayName("Stopped replicas prove what one has applied, or a majority has in the last term")
  @CsvSource({
    "2/9/5 2/8/5 2/7/4, true, 8",
    "2/9/9 2/9/8 1/3/3, true, 9",
    "3/6/4 2/8/5 2/8/5, true, 5",
    "2/9/5 2/8/5, true, 8",
    "2/9/5 2/9/6, false, 6",
    "2/9/5, false, 5"
  })
  void committedIndex(String files, boolean wholeGroup, long committed) {
    List<End> ends =
        Stream.of(files.split(" "))
            .map(end -> Stream.of(end.split("/")).mapToLong(Long::parseLong).toArray())
            .map(numbers -> new End(numbers[0], numbers[1], numbers[2]))
            .toList();

    assertThat(End.committedIndex(ends, wholeGroup)).isEqualTo(committed);
  }
}
