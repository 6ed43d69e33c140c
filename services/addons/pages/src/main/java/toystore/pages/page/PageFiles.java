package toystore.pages.page;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The files of the web pages: the store's page ({@code /}), the console ({@code /console}), the box
 * office ({@code /office}), the door page ({@code /door}), and the files that they load ({@code
 * /page/VERSION/FILE}). This class does not depend on a particular HTTP server.
 *
 * <p>Creating an instance is cheap. The first request reads and compresses all files, so they cost
 * no time or memory if nobody opens a page. Thread-safe.
 */
public final class PageFiles {
  public static final String STORE = "/";
  public static final String CONSOLE = "/console";
  public static final String OFFICE = "/office";
  public static final String DOOR = "/door";

  /** The path prefix of all files other than the four HTML documents above. */
  public static final String FOLDER = "/page/";

  private final String currency;
  private final String zone;
  private @Nullable PageContent content;

  /** Creates the pages for the settings {@code currency} and {@code zone}. */
  public PageFiles(String currency, String zone) {
    this.currency = currency;
    this.zone = zone;
  }

  /**
   * A successful response.
   *
   * @param headers all headers that the response must have, except {@code Content-Length}
   */
  public record Response(Map<String, String> headers, byte[] body) {
    public Response {
      headers = Map.copyOf(headers);
    }
  }

  /**
   * Finds the file at a path.
   *
   * @param path the path of the request, without a query
   * @param acceptEncoding the value of the request's {@code Accept-Encoding}, or null
   * @return null if no file has this path
   */
  public @Nullable Response find(String path, @Nullable String acceptEncoding) {
    return content().find(path, acceptEncoding != null && acceptsGzip(acceptEncoding));
  }

  private synchronized PageContent content() {
    PageContent known = content;
    if (known == null) {
      known = PageContent.read(currency, zone);
      content = known;
    }
    return known;
  }

  /** Returns whether a list such as {@code gzip;q=0.5, br} contains gzip with a weight above 0. */
  private static boolean acceptsGzip(String acceptEncoding) {
    for (String element : acceptEncoding.toLowerCase(Locale.ROOT).split(",", -1)) {
      String[] parts = element.split(";", 2);
      if (parts[0].strip().equals("gzip")) {
        return parts.length == 1 || !parts[1].replace(" ", "").matches("q=0(\\.0*)?");
      }
    }
    return false;
  }
}
