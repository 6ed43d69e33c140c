package toystore.internal.stored.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import toystore.db.log.files.BoundedInput;
import toystore.internal.codec.Json;
import toystore.internal.codec.Sha256;
import toystore.internal.stored.catalog.Stock;
import toystore.internal.stored.journal.JournalRecord;
import toystore.internal.stored.journal.RestoreEffects;

/** The directory of one complete backup. Its file {@code README.txt} describes the format. */
public final class BackupFiles {
  public static final String MANIFEST = "manifest.json";
  private static final String PRODUCTS = "products.csv";
  private static final String SETTINGS = "settings.yaml";
  private static final String README = "README.txt";

  /**
   * Limits a manifest to 16 MiB when it is read. This is ample, because a manifest grows by less
   * than 200 bytes for each 100,000 orders or records.
   */
  private static final BoundedInput MANIFEST_INPUT = new BoundedInput("a manifest", 16);

  private final Path directory;
  private final BackupManifest manifest;

  private BackupFiles(Path directory, BackupManifest manifest) {
    this.directory = directory;
    this.manifest = manifest;
  }

  /**
   * Reads the manifest of a backup.
   *
   * @throws IOException if the directory contains no backup that this program can read
   */
  public static BackupFiles open(Path directory) throws IOException {
    Path file = directory.resolve(MANIFEST);
    byte[] bytes = MANIFEST_INPUT.bytes(file);
    try {
      return new BackupFiles(directory, parse(bytes));
    } catch (IOException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  private static BackupManifest parse(byte[] bytes) throws IOException {
    JsonNode format = Json.tree(bytes).path("format");
    if (format.asInt(0) < 1 || format.asInt() > BackupManifest.FORMAT) {
      throw new IOException(
          "the backup has the format "
              + format.asString("of another program")
              + ", but this version of the store reads only format 1 to "
              + BackupManifest.FORMAT);
    }
    return Json.fromJson(bytes, BackupManifest.class);
  }

  /** Opens a backup whose own manifest is damaged, and uses the given manifest instead. */
  public static BackupFiles withManifest(Path directory, BackupManifest manifest) {
    return new BackupFiles(directory, manifest);
  }

  /** Returns whether a directory contains a backup, or a part of a backup. */
  public static boolean exist(Path directory) {
    return Stream.of(MANIFEST, ChangesFile.NAME, OrderFileWriter.name(0))
        .anyMatch(name -> Files.exists(directory.resolve(name)));
  }

  public Path directory() {
    return directory;
  }

  public BackupManifest manifest() {
    return manifest;
  }

  /** Opens the orders of the backup for reading. */
  public OrderFileReader orders() {
    return new OrderFileReader(directory, manifest.orders().files());
  }

  /** Opens the file that has the order with this number, and all later files. */
  public OrderFileReader ordersFrom(long number) {
    return new OrderFileReader(
        directory,
        manifest.orders().files().stream()
            .filter(file -> file.first() + file.count() > number)
            .toList());
  }

  /**
   * Returns the products and the pools, in the order in which the API lists them. A backup has no
   * held units: each unit is on hand, reserved or sold.
   *
   * @throws IOException if the file with the products is missing or damaged
   */
  public List<Stock> products() throws IOException {
    Path file = checked(manifest.products().name(), manifest.products().sha256());
    try (InputStream in = Files.newInputStream(file);
        BackupCsv.Reader<Stock> rows = BackupCsv.PRODUCTS.read(in)) {
      return rows.readAll();
    }
  }

  /**
   * Opens the changes of products for reading.
   *
   * @throws IOException if the file with the changes is missing or damaged
   */
  public ChangesFile changes() throws IOException {
    return new ChangesFile(checked(manifest.changes().name(), manifest.changes().sha256()));
  }

  /**
   * Returns the path of the store's settings file in the backup, or null if the backup has none.
   *
   * @throws IOException if the file is missing or damaged
   */
  public @Nullable Path settings() throws IOException {
    BackupManifest.Settings file = manifest.settings();
    if (file == null) {
      return null;
    }
    return checked(file.name(), file.sha256());
  }

  private Path checked(String name, String sha256) throws IOException {
    Path file = directory.resolve(name);
    if (!hashOf(file).equals(sha256)) {
      throw new IOException(file + " does not have the SHA-256 hash that " + MANIFEST + " states");
    }
    return file;
  }

  /** Returns whether a file with orders or records still has the hash that the manifest states. */
  public boolean isIntact(BackupManifest.OrderFile file) throws IOException {
    return hasHash(directory.resolve(file.name()), file.sha256());
  }

  /**
   * Reads and checks the whole journal, and passes each record to {@code records}. Returns the
   * effects that restoring this backup would have at the current time.
   */
  public RestoreEffects restoreEffects(Consumer<JournalRecord> records) throws IOException {
    RestoreEffects.Reader reader = new RestoreEffects.Reader();
    BackupManifest.Journal stated = manifest.journal();
    if (stated != null) {
      try (JournalFile file = new JournalFile(directory, stated)) {
        file.forEach(records.andThen(reader::add));
      }
    }
    return reader.effects(System.currentTimeMillis());
  }

  /** Returns whether a file exists and has this SHA-256 hash. */
  public static boolean hasHash(Path path, String sha256) throws IOException {
    return Files.isRegularFile(path) && hashOf(path).equals(sha256);
  }

  private static String hashOf(Path path) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    try (InputStream in = new DigestInputStream(Files.newInputStream(path), digest)) {
      byte[] buffer = new byte[1 << 16];
      while (in.read(buffer) >= 0) {
        // Reading updates the digest.
      }
    }
    return hex(digest);
  }

  /** Writes the file with the products and pools, and returns its description for the manifest. */
  public static BackupManifest.Products writeProducts(
      Path directory, List<Stock> products, long logIndex) throws IOException {
    String sha256 = write(directory.resolve(PRODUCTS), products, BackupCsv.PRODUCTS);
    long count = products.stream().filter(row -> !row.saleSetup().pool()).count();
    return new BackupManifest.Products(PRODUCTS, count, logIndex, sha256);
  }

  /** Writes the settings file, and returns its description. */
  public static BackupManifest.Settings writeSettings(Path directory, String text)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    Files.write(directory.resolve(SETTINGS), bytes);
    return new BackupManifest.Settings(SETTINGS, Sha256.hex(bytes));
  }

  /** Writes rows to a file, and returns the SHA-256 hash of the file. */
  private static <T> String write(Path file, List<T> rows, BackupCsv<T> format) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var writer = format.write(bytes)) {
      writer.writeAll(rows);
    }
    Files.write(file, bytes.toByteArray());
    return Sha256.hex(bytes.toByteArray());
  }

  /** Writes the description of the format and the manifest. The backup is complete after this. */
  public static void writeManifest(Path directory, BackupManifest manifest) throws IOException {
    try (InputStream readme = BackupFiles.class.getResourceAsStream(README)) {
      if (readme == null) {
        throw new IllegalStateException(README + " is missing from the distribution");
      }
      Files.write(directory.resolve(README), readme.readAllBytes());
    }
    Files.write(
        directory.resolve(MANIFEST),
        Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
  }

  static String hex(MessageDigest digest) {
    return HexFormat.of().formatHex(digest.digest());
  }
}
