package toystore.toyctl.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.productfile.ProductCsv;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;

/** The options that choose the initial products of a new store. */
final class CatalogOption {
  @Option(
      names = "--catalog",
      paramLabel = "FILE",
      description =
          "File with the products of a new store (default: config/catalog.csv, but none with the settings of config init).")
  private @Nullable Path file;

  @Option(names = "--empty", description = "Start a new store without any product.")
  private boolean empty;

  boolean isEmpty() {
    return empty;
  }

  boolean isGiven() {
    return empty || file != null;
  }

  /**
   * Returns the file with the initial products, or null to use the distribution's default file. For
   * {@code --empty}, writes and returns a file without products.
   */
  @Nullable Path file(Path data) throws IOException {
    if (empty && file != null) {
      throw new ToyctlException(
          ExitCode.USAGE, "--empty", "cannot go together with --catalog", "toyctl up --help");
    }
    return empty ? new RunFiles(data).writeFirstProducts(ProductCsv.text(List.of())) : file;
  }
}
