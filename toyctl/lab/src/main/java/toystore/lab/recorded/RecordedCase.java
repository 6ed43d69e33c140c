package toystore.lab.recorded;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of the 19 test cases of the reference system, an earlier toy store whose answers this store
 * must reproduce.
 *
 * <p>Only 18 of the cases are instances of this record. The remaining case checks that a restarted
 * replica gets the orders that it missed, and {@link RecordedExperiment} implements that case
 * directly.
 *
 * @param part the component of the store that the case tests, such as "catalog"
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

  /**
   * Returns all cases except the one about missed orders. The cases need a store with the sample
   * products that come with the distribution.
   */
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
