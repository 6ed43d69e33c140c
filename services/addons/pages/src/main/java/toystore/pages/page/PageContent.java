package toystore.pages.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Sha256;
import toystore.settings.StoreConfig;

/**
 * All files of the web pages, kept in memory both plain and compressed.
 *
 * <p>The path of each script, style sheet and picture contains a version, which is a hash of the
 * contents of all files. A browser can therefore cache such a file forever, and never combines
 * files of two releases.
 */
final class PageContent {
  private static final String OWN = "toystore/page/";

  /**
   * The Content-Security-Policy of the HTML documents. They may load scripts, styles and data from
   * their own origin only. Images may also be data URLs, because Pico CSS embeds its icons that
   * way.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final int VERSION_BYTES = 8;

  /** The two responses for one file: uncompressed and compressed with gzip. */
  private record Encoded(PageFiles.Response plain, PageFiles.Response gzip) {}

  private final Map<String, Encoded> documents = new HashMap<>();
  private final Map<String, Encoded> files = new HashMap<>();
  private final String version;

  private PageContent(Map<String, byte[]> contents, Map<String, String> html) {
    version = version(contents, html);
    contents.forEach((name, bytes) ->
        files.put(
            name,
            encode(
                bytes,
                Map.of(
                    "Content-Type",
                    type(name),
                    "Cache-Control",
                    "public, max-age=31536000, immutable"))));
    html.forEach((path, text) ->
        documents.put(
            path,
            encode(
                text.replace("{version}", version).getBytes(UTF_8),
                Map.of(
                    "Content-Type",
                    "text/html; charset=utf-8",
                    "Cache-Control",
                    "no-cache",
                    "Content-Security-Policy",
                    POLICY,
                    "Referrer-Policy",
                    "no-referrer"))));
  }

  /** Reads all files from the jars of this module and of its libraries. */
  static PageContent read(String currency, String zone) {
    try {
      Map<String, byte[]> contents = new LinkedHashMap<>();
      for (String name : ownFiles()) {
        contents.put(name, resource("/" + OWN + name));
      }
      contents.put("preact.js", library("preact", "dist/preact.module.js"));
      contents.put("uplot.js", library("uplot", "dist/uPlot.iife.min.js"));
      contents.put("uplot.css", library("uplot", "dist/uPlot.min.css"));
      contents.put("pico.css", library("picocss__pico", "css/pico.min.css"));
      // The QR decoder is missing if the build ran without npm (src/main/npm/install.sh). The door
      // page, which scans tickets, then tells its user so.
      if (PageContent.class.getResource("/toystore/qr/decode.js") != null) {
        contents.put("qr/decode.js", resource("/toystore/qr/decode.js"));
        contents.put("qr/index.js", resource("/toystore/qr/index.js"));
      }
      return new PageContent(
          contents,
          Map.of(
              PageFiles.STORE,
              document("shop/store.html", currency, zone),
              PageFiles.CONSOLE,
              document("console/console.html", currency, zone),
              PageFiles.OFFICE,
              document("office/office.html", currency, zone),
              PageFiles.DOOR,
              document("door/door.html", currency, zone)));
    } catch (IOException e) {
      throw new UncheckedIOException("the files of the page are incomplete", e);
    }
  }

  /**
   * Lists the scripts, styles and pictures of this module, from its jar or its folder of classes.
   */
  private static List<String> ownFiles() throws IOException {
    URL folder = requireNonNull(PageContent.class.getResource("/" + OWN), OWN);
    if (folder.openConnection() instanceof JarURLConnection jar) {
      return served(jar.getJarFile().stream().map(JarEntry::getName));
    }
    Path root = Path.of(URI.create(folder.toString()));
    try (Stream<Path> paths = Files.walk(root)) {
      return served(paths.map(path -> OWN + root.relativize(path)));
    }
  }

  /**
   * Selects the resources that are served, and sorts their names so that all front ends compute the
   * same version.
   */
  private static List<String> served(Stream<String> resources) {
    return resources
        .filter(name -> name.matches(OWN + ".*\\.(js|css|svg)"))
        .map(name -> name.substring(OWN.length()))
        .sorted()
        .toList();
  }

  private static String document(String name, String currency, String zone) throws IOException {
    return new String(resource("/" + OWN + name), UTF_8)
        .replace("{currency}", currency)
        .replace("{unit-cents}", Integer.toString(StoreConfig.unitCents(currency)))
        .replace("{zone}", zone);
  }

  PageFiles.@Nullable Response find(String path, boolean gzip) {
    String folder = PageFiles.FOLDER + version + "/";
    Encoded file =
        path.startsWith(folder) ? files.get(path.substring(folder.length())) : documents.get(path);
    return file == null ? null : gzip ? file.gzip() : file.plain();
  }

  /** Reads a file of a WebJar. The path of the file contains the version of the library. */
  private static byte[] library(String name, String file) throws IOException {
    Properties artifact = new Properties();
    try (InputStream in = open("/META-INF/maven/org.webjars.npm/" + name + "/pom.properties")) {
      artifact.load(in);
    }
    return resource(
        "/META-INF/resources/webjars/" + name + "/" + artifact.getProperty("version") + "/" + file);
  }

  private static byte[] resource(String path) throws IOException {
    try (InputStream in = open(path)) {
      return in.readAllBytes();
    }
  }

  private static InputStream open(String path) throws IOException {
    InputStream in = PageContent.class.getResourceAsStream(path);
    if (in == null) {
      throw new FileNotFoundException(path);
    }
    return in;
  }

  private static String version(Map<String, byte[]> contents, Map<String, String> html) {
    MessageDigest digest = Sha256.newDigest();
    contents.forEach((name, bytes) -> {
      digest.update(name.getBytes(UTF_8));
      digest.update(bytes);
    });
    html.keySet().stream()
        .sorted()
        .forEach(path -> digest.update(html.getOrDefault(path, "").getBytes(UTF_8)));
    return HexFormat.of().formatHex(digest.digest(), 0, VERSION_BYTES);
  }

  private static String type(String name) {
    return switch (name.substring(name.lastIndexOf('.') + 1)) {
      case "js" -> "text/javascript; charset=utf-8";
      case "css" -> "text/css; charset=utf-8";
      case "svg" -> "image/svg+xml";
      default -> throw new IllegalArgumentException("unknown type of file: " + name);
    };
  }

  private static Encoded encode(byte[] bytes, Map<String, String> headers) {
    Map<String, String> plain = new HashMap<>(headers);
    String hash = HexFormat.of().formatHex(Sha256.of(bytes), 0, VERSION_BYTES);
    plain.put("ETag", "\"" + hash + "\"");
    plain.put("Vary", "Accept-Encoding");
    plain.put("X-Content-Type-Options", "nosniff");
    Map<String, String> gzip = new HashMap<>(plain);
    gzip.put("ETag", "\"" + hash + "-gzip\"");
    gzip.put("Content-Encoding", "gzip");
    return new Encoded(
        new PageFiles.Response(plain, bytes), new PageFiles.Response(gzip, compress(bytes)));
  }

  private static byte[] compress(byte[] bytes) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new BestGzip(compressed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  /** Compresses as much as possible, because each file is compressed only once. */
  private static final class BestGzip extends GZIPOutputStream {
    BestGzip(ByteArrayOutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.BEST_COMPRESSION);
    }
  }
}
