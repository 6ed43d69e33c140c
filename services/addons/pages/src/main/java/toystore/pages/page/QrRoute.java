package toystore.pages.page;

import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Handler;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import toystore.internal.http.ApiException;
import toystore.node.http.ApiResponses;

/**
 * Draws the QR codes of the tickets that the box office page prints. This route belongs to that
 * page, not to the public API. The front end draws the codes because a build without npm has no QR
 * library for the browser.
 */
public final class QrRoute implements Handler {
  public static final String PATH = PageFiles.OFFICE + "/qr";

  /**
   * The request header that lists the ticket codes. They are not sent in the URL, because proxies
   * log URLs.
   */
  public static final String HEADER = "Ticket-Codes";

  private static final Pattern CODES = Pattern.compile("[0-9A-Z]{1,26}( [0-9A-Z]{1,26}){0,99}");

  /**
   * The QR version, which determines the size of the symbol. Version 2 is large enough for every
   * ticket code. Version 1 has no alignment pattern, so the scanner at the door would fail to read
   * it when it is tilted.
   */
  private static final int VERSION = 2;

  /** The white margin that a scanner needs, in modules (the small squares of a QR code). */
  private static final int MARGIN = 4;

  /**
   * The drawing of one QR code.
   *
   * @param size the width and height in modules, including the margin
   * @param path the SVG path of the dark modules
   */
  public record Drawing(int size, String path) {}

  @Override
  public void handle(ServerRequest request, ServerResponse response) {
    String codes = request.headers().value(HeaderNames.create(HEADER)).orElse("");
    response.header(HeaderNames.CACHE_CONTROL, "no-store");
    ApiResponses.sendLargeData(request, response, draw(codes));
  }

  /** Returns the drawing of each code in the value of {@link #HEADER}. */
  public static Map<String, Drawing> draw(String codes) {
    if (!CODES.matcher(codes).matches()) {
      throw ApiException.badRequest(
          "the header " + HEADER + " must have 1 to 100 codes of tickets, separated by spaces");
    }
    Map<String, Drawing> drawings = new HashMap<>();
    for (String code : codes.split(" ", -1)) {
      drawings.put(code, outline(modules(code)));
    }
    return drawings;
  }

  private static ByteMatrix modules(String code) {
    try {
      // With error correction level Q, the code stays readable if the paper is folded.
      return Encoder.encode(
              code, ErrorCorrectionLevel.Q, Map.of(EncodeHintType.QR_VERSION, VERSION))
          .getMatrix();
    } catch (WriterException e) {
      throw new IllegalStateException("a ticket's code does not fit into its QR code", e);
    }
  }

  private static Drawing outline(ByteMatrix modules) {
    StringBuilder path = new StringBuilder();
    for (int y = 0; y < modules.getHeight(); y++) {
      for (int x = 0; x < modules.getWidth(); x++) {
        if (modules.get(x, y) == 1) {
          path.append('M').append(MARGIN + x).append(' ').append(MARGIN + y).append("h1v1h-1z");
        }
      }
    }
    return new Drawing(modules.getWidth() + 2 * MARGIN, path.toString());
  }
}
