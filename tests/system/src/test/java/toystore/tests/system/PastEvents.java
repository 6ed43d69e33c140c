package toystore.tests.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import toystore.internal.stored.catalog.Unlimited;

/** Ends the events of a store, so that a test can archive their orders. */
public final class PastEvents {
  private static final Pattern OWED = Pattern.compile("order (\\d+) is still owed money");

  /** Runs toyctl, in this JVM or as a process. */
  @FunctionalInterface
  public interface Toyctl {
    ToyctlProcess.Outcome run(String... arguments);

    default ToyctlProcess.Outcome succeeds(String... arguments) {
      return run(arguments).succeeded();
    }
  }

  private PastEvents() {}

  /** Moves all pools into the past, and keeps their sale times. A share follows its evening. */
  public static void end(Toyctl toyctl) {
    for (JsonNode pool : toyctl.succeeds("pool", "list", "-o=json").json()) {
      if (!pool.hasNonNull("part_of") && !Unlimited.is(pool.get("quantity").asLong())) {
        toyctl.succeeds(
            "pool",
            "set",
            pool.get("name").asString(),
            "--starts-at=2001-01-01T19:00Z",
            "--closes-at=" + pool.path("closes_at").asString("none"));
      }
    }
  }

  /**
   * Ends all events, and archives with these options. Pays each order that holds the archive up.
   */
  public static void archive(Toyctl toyctl, String... options) {
    end(toyctl);
    String[] create =
        Stream.concat(Stream.of("archive", "create", "-o=json"), Stream.of(options))
            .toArray(String[]::new);
    for (JsonNode made = toyctl.succeeds(create).json();
        made.hasNonNull("kept");
        made = toyctl.succeeds(create).json()) {
      Matcher owed = OWED.matcher(made.get("kept").asString());
      assertThat(owed.find()).as("%s", made).isTrue();
      String order = owed.group(1);
      String proof =
          toyctl.succeeds("order", "payout", order, "-o=json").json().get("proof").asString();
      toyctl.succeeds("order", "payout", order, "--paid-by=cash", "--proof=" + proof);
    }
  }
}
