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

/** Prepares the initial products of a new store for {@code toyctl up} and {@code toyctl run}. */
final class FirstProducts {
  @Mixin private final CatalogOption catalog = new CatalogOption();

  @Mixin private final ColumnsOption columns = new ColumnsOption();

  boolean areGiven() {
    return catalog.isGiven();
  }

  /**
   * Checks the user's product file. Returns the file that the catalog service must read, or null
   * for the distribution's default file.
   *
   * <p>The service gets a checked copy in standard CSV form, because it cannot always read the
   * user's own file. That file may use other column names, or may be a pipe, which can be read only
   * once. The check also refuses a file that is too large for the service's memory.
   */
  @Nullable Path prepare(CommandContext context, Cluster cluster) throws IOException {
    Path file = catalog.file(context.dataDirectory());
    if (file == null || catalog.isEmpty()) {
      if (!columns.asArguments().isEmpty()) {
        throw new ToyctlException(
            ExitCode.USAGE, "--columns", "needs --catalog", "toyctl up --help");
      }
      if (catalog.isEmpty()) {
        if (cluster.hasCatalog()) {
          context.output().warn("this store is not new, so --empty changes nothing");
        }
        return file;
      }
      // Check the default file only for a new store, because an existing store does not read it.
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

  /**
   * Lets an add-on check the product file and convert it to standard CSV. Returns empty if no
   * installed add-on can do this. The catalog then reads the original file.
   */
  private Optional<String> plainText(CommandContext context, Path file, boolean isNewStore) {
    return AddOn.installed().stream()
        .flatMap(addOn -> addOn.firstProducts(context, file, columns, isNewStore).stream())
        .findFirst();
  }
}
