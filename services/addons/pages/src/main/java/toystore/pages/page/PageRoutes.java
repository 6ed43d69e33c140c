package toystore.pages.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import toystore.internal.http.ApiException;
import toystore.internal.http.ApiProblem;
import toystore.node.http.ApiResponses;

/** Serves the web pages: the store's page, the console, the box office and the door page. */
public final class PageRoutes {
  private static final Set<String> PAGES =
      Set.of(PageFiles.STORE, PageFiles.CONSOLE, PageFiles.OFFICE, PageFiles.DOOR);
  private static final Header HTML =
      HeaderValues.createCached(HeaderNames.CONTENT_TYPE, "text/html; charset=utf-8");

  private final PageFiles files;
  private final BooleanSupplier isStaff;

  /**
   * Creates the routes.
   *
   * @param isStaff whether the client of the current request has signed in, and may sell
   */
  public PageRoutes(String currency, String zone, BooleanSupplier isStaff) {
    files = new PageFiles(currency, zone);
    this.isStaff = isStaff;
  }

  /**
   * Serves the store's page at {@code /}, but only if the header {@code Accept} explicitly lists
   * HTML. Clients of the API get status 404, even if they accept any type.
   *
   * <p>Staff are redirected to the box office, so that they do not sell on the store's page. That
   * page takes no payment, and the store would record their sales as paid through the online shop.
   */
  public void store(ServerRequest request, ServerResponse response) {
    response.header(HeaderNames.VARY, "Accept");
    if (!wantsHtml(request)) {
      throw notFound(PageFiles.STORE);
    }
    if (isStaff.getAsBoolean()) {
      // The address is relative, because a proxy can offer the store below any path.
      response.header(HeaderNames.LOCATION, "." + PageFiles.OFFICE);
      response.header(HeaderNames.CACHE_CONTROL, "no-store");
      response.status(Status.SEE_OTHER_303).send();
      return;
    }
    file(request, response);
  }

  public void file(ServerRequest request, ServerResponse response) {
    String path = request.prologue().uriPath().rawPath();
    PageFiles.Response file =
        files.find(path, request.headers().value(HeaderNames.ACCEPT_ENCODING).orElse(null));
    if (file == null) {
      throw notFound(path);
    }
    file.headers().forEach((name, value) -> addHeader(response, name, value));
    ApiResponses.send(
        request,
        response,
        200,
        HeaderValues.create(HeaderNames.CONTENT_TYPE, file.headers().get("Content-Type")),
        file.body());
  }

  /**
   * Answers a browser's unauthorized request for a page (status 401 or 403) with an HTML page that
   * explains how to sign in. Returns false, and sends nothing, for any other error.
   */
  public static boolean explainRefusal(
      ServerRequest request, ServerResponse response, ApiProblem problem) {
    if ((problem.code() != 401 && problem.code() != 403)
        || !wantsHtml(request)
        || !PAGES.contains(request.prologue().uriPath().rawPath())) {
      return false;
    }
    String reason = problem.message().replace("&", "&amp;").replace("<", "&lt;");
    boolean signedIn = problem.code() == 403;
    String title = signedIn ? "You may not open this page" : "Please sign in";
    String advice =
        signedIn
            ? "To sign in with another token, close the browser, or open a private window."
            : "Reload this page. When the browser asks, enter any user name, and your access token"
                + " as the password. Whoever runs the store can give you a token.";
    String page =
        """
        <!doctype html>
        <html lang="en">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%1$s</title>
        <link rel="icon" href="data:,">
        <main>
        <h1>%1$s</h1>
        <p>The store says: %2$s.</p>
        <p>%3$s</p>
        </main>
        """
            .formatted(title, reason, advice);
    response.header(HeaderNames.VARY, "Accept");
    ApiResponses.send(request, response, problem.code(), HTML, page.getBytes(UTF_8));
    return true;
  }

  private static boolean wantsHtml(ServerRequest request) {
    return request.headers().value(HeaderNames.ACCEPT).orElse("").contains("text/html");
  }

  /**
   * Appends a value to a header. Several values are joined into one header line, as all other
   * routes do.
   */
  private static void addHeader(ServerResponse response, String name, String value) {
    HeaderName header = HeaderNames.create(name);
    List<String> values = new ArrayList<>(response.headers().all(header, List::of));
    values.add(value);
    response.headers().set(HeaderValues.create(header, String.join(", ", values)));
  }

  private static ApiException notFound(String path) {
    return ApiException.notFound("there is nothing at this path", path, null);
  }
}
