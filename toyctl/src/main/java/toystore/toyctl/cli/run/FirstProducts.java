package toystore.toyctl.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import toystore.toyctl.cli.context.ColumnsOption;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cli.extension.AddOn;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.datadir.RunFiles;
import toystore.toyctl.cluster.process.Cluster;

/** Prepares the products with which {@code up} or {@code run} begins a new store. */
final class FirstProducts {
  @Mixin private final CatalogOption catalog = new CatalogOption();

  @Mixin private final ColumnsOption columns = new ColumnsOption();

  boolean areGiven() {
    return catalog.isGiven();
  }

  /**
   * Checks the product file, and returns the file for the catalog, or null for the shipped one. The
   * catalog gets a plain copy: the user's file may have other names for its columns, may be too
   * large for the catalog's memory, or may be a pipe, which can be read only once.
   */
  @Nullable Path prepare(CommandContext context, Cluster cluster) throws IOException {
    Path file = catalog.file(context.dataDirectory());
    if (file == null || catalog.isEmpty()) {
      if (!columns.typed().isEmpty()) {
        throw new ToyctlException(
            ExitCode.USAGE, "--columns", "needs --catalog", "toyctl up --help");
      }
      if (catalog.isEmpty()) {
        if (cluster.hasCatalog()) {
          context.output().warn("this store is not new, so --empty changes nothing");
        }
        return file;
      }
      // Only a new store reads the shipped file.
      Path shipped = context.distribution().shippedCatalog();
      if (!cluster.hasCatalog() && Files.exists(shipped)) {
        var _ = plainText(context, shipped, true);
      }
      return null;
    }
    Optional<String> text = plainText(context, file, !cluster.hasCatalog());
    if (cluster.hasCatalog()) {
      context
          .output()
          .warn("a store that has products ignores --catalog; 'toyctl product import' adds a file");
    }
    return text.isEmpty()
        ? file
        : new RunFiles(context.dataDirectory()).writeFirstProducts(text.get());
  }

  /** Empty if no add-on reads product files. The catalog then reads the file as it is. */
  private Optional<String> plainText(CommandContext context, Path file, boolean isNewStore) {
    return AddOn.installed().stream()
        .flatMap(addOn -> addOn.firstProducts(context, file, columns, isNewStore).stream())
        .findFirst();
  }
}
