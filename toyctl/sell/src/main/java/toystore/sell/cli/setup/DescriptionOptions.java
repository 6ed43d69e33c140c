package toystore.sell.cli.setup;

import java.time.ZoneId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.internal.stored.catalog.Description;

/** The options that describe a product or pool. */
public abstract sealed class DescriptionOptions {
  @Option(
      names = "--title",
      paramLabel = "TEXT",
      description = "What people read in place of the name. An empty text removes it.")
  @Nullable String title;

  @Option(
      names = "--group",
      paramLabel = "TEXT",
      description = "The show or the line of goods. An empty text removes it.")
  @Nullable String group;

  /** The options of a product. */
  public static final class OfProduct extends DescriptionOptions {
    @Option(
        names = "--listed",
        negatable = true,
        description = "Whether shops should offer it. The store sells it in both cases.")
    private @Nullable Boolean listed;

    public Description change() {
      return new Description(title, group, listed, null, null, null);
    }
  }

  /** The options of a pool. */
  public static final class OfPool extends DescriptionOptions {
    @Option(
        names = "--starts-at",
        paramLabel = "TIME|now|none",
        description =
            "Makes the pool an evening that begins then. Without --closes-at, its sale closes 24 hours later.")
    private @Nullable String startsAt;

    @Option(
        names = "--part-of",
        paramLabel = "EVENING",
        description = "Makes the pool a share of this evening. An empty text undoes that.")
    private @Nullable String partOf;

    @Option(
        names = "--door",
        negatable = true,
        description =
            "Whether people are admitted here. By default, a ticket with an evening gets in only at evenings, and nobody at a share.")
    private @Nullable Boolean door;

    public Description change(Supplier<ZoneId> zone) {
      return new Description(
          title, group, null, TimeOptions.ms("--starts-at", startsAt, zone), partOf, door);
    }
  }
}
