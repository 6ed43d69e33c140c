package toystore.toyctl.cluster;

/** Prepares text for HTML pages. */
public final class HtmlText {
  private HtmlText() {}

  /** Escapes the characters {@code &}, {@code <} and {@code >}. */
  public static String escape(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
