package toystore.lab.recorded;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of the 19 test cases of the reference system. The last case, missed orders, is a part of
 * {@link RecordedExperiment}.
 *
 * @param part the part of the store that the case tests
 * @param name what the store must do, as a sentence
 */
public record RecordedCase(String part, String name, Check check) {
  /** Sends requests and checks the answers. */
  @FunctionalInterface
  public interface Check {
    /**
     * Runs the case.
     *
     * @throws CaseFailedException if the store behaves differently from the reference system
     */
    void run(CaseClient store) throws IOException, InterruptedException;
  }

  /** All cases except missed orders. They need a store with the shipped products. */
  public static List<RecordedCase> all() {
    return Stream.of(FrontEndCases.all(), CatalogCases.all(), OrderReplicaCases.all())
        .flatMap(List::stream)
        .toList();
  }

  /** Sends the requests of this case to a store. */
  public void run(CaseClient store) throws IOException, InterruptedException {
    check.run(store);
  }

  @Override
  public String toString() {
    return part + ": " + name;
  }
}
