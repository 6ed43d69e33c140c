package toystore.lab.chaos;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import toystore.lab.check.LatencySummary;
import toystore.lab.report.PurchaseChart;
import toystore.lab.report.ReportPage;
import toystore.lab.report.ReportPage.Section;

/**
 * The result of {@code toyctl chaos}.
 *
 * @param effects the failed and slow requests that each fault caused, in the order in which the
 *     faults were injected
 * @param impossible the kinds of faults that cannot be injected on the local machine
 * @param halts the number of times that a node halted because of a fault and was started again
 * @param electionsBesideNeighbours the number of leader elections during the fault "busy
 *     neighbours", in which other processes compete for the CPU, or null if that fault was not
 *     injected
 * @param purchases the latency of purchases, from the first attempt to the acknowledgement
 * @param errors the number of responses with status 503
 * @param disturbances the number of requests without a response
 * @param proof the results of checking the store's promises (see docs/internals/correctness.md)
 * @param chart a chart of the purchases during the run
 */
record ChaosReport(
    long seed,
    int clients,
    int frontEnds,
    double seconds,
    List<FaultEffect> effects,
    List<String> impossible,
    int halts,
    @Nullable Long electionsBesideNeighbours,
    long orders,
    long reads,
    LatencySummary purchases,
    long errors,
    long disturbances,
    List<Integer> acknowledgedPerSecond,
    PromiseReport proof,
    List<FaultTimeline.Event> timeline,
    @JsonIgnore PurchaseChart chart)
    implements FaultReport {
  private static final String ATTRIBUTION =
      "Each failed request and each wait of more than 1 s is attributed to one fault. This is the"
          + " fault that was active when the request began. If no fault was active, it is the first"
          + " fault that was injected during the request. If there was none, it is the last fault"
          + " before the request. A wait includes all retries of the client.";

  ChaosReport {
    effects = List.copyOf(effects);
    impossible = List.copyOf(impossible);
    acknowledgedPerSecond = List.copyOf(acknowledgedPerSecond);
    timeline = List.copyOf(timeline);
  }

  @Override
  public boolean holds() {
    return proof.holds();
  }

  private FaultEffectTables tables() {
    return new FaultEffectTables(effects);
  }

  /** Returns the number of injected faults of each kind, for the JSON report. */
  @JsonProperty
  Map<String, Integer> faults() {
    return tables().countOfEachKind();
  }

  /** Returns the time of each injection, in milliseconds since the start, for the JSON report. */
  @JsonProperty
  List<Long> marksMs() {
    return tables().faults().stream().map(InjectedFault::injectedMs).toList();
  }

  private String figures() {
    return String.format(
        Locale.ROOT,
        """
        seed %d, %d clients, %d front ends, %.0f s, %d orders, %d reads
        latency of purchases, retries included: %s
        errors: %d responses with status 503, %d requests without a response
        nodes that halted because of a fault: %d
        %snot supported on this machine: %s
        """,
        seed,
        clients,
        frontEnds,
        seconds,
        orders,
        reads,
        purchases.inWords(),
        errors,
        disturbances,
        halts,
        electionsBesideNeighbours == null
            ? ""
            : "elections beside busy neighbours: " + electionsBesideNeighbours + "\n",
        impossible.isEmpty() ? "nothing" : String.join(", ", impossible));
  }

  private String conclusion() {
    int count = tables().faults().size();
    return holds()
        ? "All promises held during " + count + " faults."
        : "A promise was broken after "
            + count
            + " faults. To repeat the random choices, use --seed "
            + seed;
  }

  /** Explains failed requests and long waits, which can occur even if all promises held. */
  String explanation() {
    int longWaits = effects.stream().mapToInt(FaultEffect::longWaits).sum();
    if (errors + disturbances + longWaits == 0) {
      return "No request failed, and no client waited longer than 1 s for an outcome.";
    }
    String counts =
        String.format(
            Locale.ROOT,
            "The faults affected clients, which then tried again. Responses with status 503: %d."
                + " Requests without a response: %d. Waits of more than 1 s: %d.",
            errors,
            disturbances,
            longWaits);
    return effects.stream()
        .max(Comparator.comparingLong(FaultEffect::longestWaitMs))
        .filter(longest -> longest.longWaits() > 0)
        .map(longest -> counts + " " + longestWait(longest))
        .orElse(counts);
  }

  private static String longestWait(FaultEffect effect) {
    InjectedFault fault = effect.fault();
    return String.format(
        Locale.ROOT,
        "The longest wait was %.2f s, %s.",
        effect.longestWaitMs() / 1e3,
        fault == null
            ? "before the first fault"
            : String.format(
                Locale.ROOT,
                "because of the fault '%s', which was injected %.1f s after the start",
                fault.name(),
                fault.injectedMs() / 1e3));
  }

  @Override
  public String text() {
    return tables().kindsForTerminal().render()
        + "\n\n"
        + figures()
        + proof.text()
        + "\n\n"
        + conclusion()
        + "\n"
        + explanation();
  }

  @Override
  public ReportPage page() {
    return new ReportPage(
        "Chaos, seed " + seed,
        holds(),
        List.of(conclusion(), explanation()),
        proof.findings(),
        List.of(
            Section.charts("Purchases during the run", List.of(chart)),
            Section.table("Kinds of faults", ATTRIBUTION, tables().kindsForPage()),
            Section.table(
                    "Each fault", "The faults in the order of their injection.", tables().each())
                .foldIfLong(effects.size()),
            Section.text("Measurements", figures() + proof.text()),
            FaultTimeline.section(timeline)));
  }
}
