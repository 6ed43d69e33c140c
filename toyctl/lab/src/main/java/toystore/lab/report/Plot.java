package toystore.lab.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.Nullable;
import toystore.internal.codec.Json;
import toystore.toyctl.cluster.HtmlText;

/**
 * Curves that share one horizontal axis. This record is embedded in the page as JSON, and {@code
 * plots.js} draws the curves in the browser.
 *
 * @param x the horizontal coordinates of the points: either times in milliseconds, or indexes into
 *     {@code labels}
 * @param labels the label for each value of {@code x}; empty if these values are times
 * @param logarithmic whether the vertical axis is logarithmic. The values of the curves are then
 *     milliseconds, and the axis begins at 1 ms
 * @param marks the positions of vertical dashed lines, from 0 (left edge) to 1 (right edge)
 */
record Plot(
    List<Long> x,
    List<String> labels,
    boolean logarithmic,
    List<Double> marks,
    List<Curve> curves) {
  /** A line or a filled area. It is interrupted where a value is null. */
  record Curve(String name, boolean area, List<@Nullable Double> values) {}

  /**
   * Returns this plot as the HTML of one row of a {@link #figure}. The title and the legend are
   * beside the curves.
   */
  String html(String title) {
    StringBuilder legend = new StringBuilder();
    int line = 0;
    for (Curve curve : curves) {
      String style = curve.area ? "area" : "line s" + line++;
      legend.append(
          "<br><i class=\"key %s\"></i> %s".formatted(style, HtmlText.escape(curve.name)));
    }
    String data = HtmlText.escape(new String(Json.toJson(this), UTF_8)).replace("'", "&#39;");
    return """
    <div class="row"><div class="name"><b>%s</b>%s</div>
    <div aria-hidden="true" data-plot='%s'></div></div>
    """
        .formatted(HtmlText.escape(title), legend, data);
  }

  /**
   * Returns the HTML of a figure that has a caption, then the given rows of HTML, and then the
   * label of their common horizontal axis.
   */
  static String figure(String caption, String rows, String axis) {
    return """
    <figure><figcaption>%s</figcaption>
    %s<div class="row"><div></div><div class="name axis">%s</div></div></figure>
    """
        .formatted(HtmlText.escape(caption), rows, HtmlText.escape(axis));
  }

  /**
   * Returns the HTML script elements that draw the plots. They must follow all plots in the page.
   * They embed the chart library uPlot, so a report works offline.
   */
  static String scripts() {
    String version =
        ReportPage.resource("/META-INF/maven/org.webjars.npm/uplot/pom.properties")
            .replaceFirst("(?ms).*^version=(\\S+).*", "$1");
    String library = "/META-INF/resources/webjars/uplot/" + version;
    return """
    <noscript><p>The charts need JavaScript.</p></noscript>
    <script>/* uPlot: %s */%s</script>
    <script type="module">%s</script>
    """
        .formatted(
            ReportPage.resource(library + "/LICENSE"),
            ReportPage.resource(library + "/dist/uPlot.iife.min.js"),
            ReportPage.resource("plots.js"));
  }
}
