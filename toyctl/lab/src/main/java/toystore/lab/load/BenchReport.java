package toystore.lab.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The result of a benchmark.
 *
 * @param what the kind of request: "purchase", "read" or "checkout"
 * @param rate the number of requests that were scheduled for each second, or null if each client
 *     waited for a response before its next request (a closed loop)
 * @param answers the number of responses for each HTTP status. The entry "no answer" counts the
 *     requests without a response
 * @param behind the number of requests that were scheduled but not sent before the end of the
 *     benchmark
 * @param latencyMs the time from when a request was scheduled to be sent until its response
 *     arrived; in a closed loop, the same as {@code serviceMs}
 * @param serviceMs the time from when a request was actually sent until its response arrived
 */
public record BenchReport(
    String what,
    int clients,
    @Nullable Double rate,
    double seconds,
    Map<String, Long> answers,
    long behind,
    Latency latencyMs,
    Latency serviceMs) {

  /** The number, percentiles, maximum and mean of latencies, in milliseconds. */
  record Latency(
      long count, double p50, double p90, double p99, double p999, double max, double mean) {
    static Latency of(Histogram micros) {
      return new Latency(
          micros.getTotalCount(),
          micros.getValueAtPercentile(50) / 1e3,
          micros.getValueAtPercentile(90) / 1e3,
          micros.getValueAtPercentile(99) / 1e3,
          micros.getValueAtPercentile(99.9) / 1e3,
          micros.getMaxValue() / 1e3,
          micros.getMean() / 1e3);
    }

    private String text() {
      return String.format(
          Locale.ROOT,
          "p50 %.2f ms, p90 %.2f ms, p99 %.2f ms, p99.9 %.2f ms, max %.2f ms",
          p50,
          p90,
          p99,
          p999,
          max);
    }
  }

  /** Returns the number of successful requests per second. */
  @JsonProperty
  double perSecond() {
    return seconds > 0 ? succeeded() / seconds : 0;
  }

  private long succeeded() {
    return answers.getOrDefault("200", 0L);
  }

  /**
   * Returns the number of failed requests. A refusal because of too little stock (status 409) does
   * not count as a failure.
   */
  @JsonProperty
  public long failed() {
    return latencyMs.count() - succeeded() - answers.getOrDefault("409", 0L);
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        """
        %ss, %d clients, %s, %.1f s
        %.0f successful requests/s; responses by status: %s%s
        latency  %s%s\
        """,
        what,
        clients,
        rate == null ? "closed loop" : rate + "/s due",
        seconds,
        perSecond(),
        answers,
        behind > 0 ? "; " + behind + " were due but not sent" : "",
        latencyMs.text(),
        rate == null ? "" : "\nservice  " + serviceMs.text());
  }
}
