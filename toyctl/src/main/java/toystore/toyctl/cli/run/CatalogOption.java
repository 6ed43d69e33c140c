package toystore.toyctl.cli.run;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --catalog} of the commands that can start a new store. */
final class CatalogOption {
  @Option(
      names = "--catalog",
      paramLabel = "FILE",
      description = "File with the products of a new store (default: config/catalog.csv).")
  private @Nullable Path file;

  @Nullable Path file() {
    return file;
  }
}
