package toystore.lab.chaos;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.toyctl.cluster.TextTable;

/** Shows the failed and slow requests of each fault as tables, for terminals and HTML pages. */
final class FaultEffectTables {
  private final List<FaultEffect> effects;

  FaultEffectTables(List<FaultEffect> effects) {
    this.effects = List.copyOf(effects);
  }

  /** Returns all injected faults, in the order of their injection. */
  List<InjectedFault> faults() {
    return effects.stream().map(FaultEffect::fault).filter(Objects::nonNull).toList();
  }

  /** Returns the number of injected faults of each kind. */
  Map<String, Integer> countOfEachKind() {
    return faults().stream()
        .collect(Collectors.toMap(InjectedFault::name, _ -> 1, Integer::sum, TreeMap::new));
  }

  /** Returns a table with one row for each kind of fault, for a terminal. */
  TextTable kindsForTerminal() {
    return kinds(
        "FAULT", "TIMES", "STATUS 503", "NO RESPONSE", "WAITS OVER 1 S", "LONGEST WAIT (S)");
  }

  /** Returns a table with one row for each kind of fault, for an HTML page. */
  TextTable kindsForPage() {
    return kinds(
        "Kind of fault",
        "Times injected",
        "Responses with status 503",
        "Requests without a response",
        "Waits over 1\u00a0s",
        "Longest wait (s)");
  }

  private TextTable kinds(String... header) {
    Map<String, Integer> counts = countOfEachKind();
    TextTable table = new TextTable(header);
    effects.stream()
        .collect(
            Collectors.toMap(FaultEffect::name, effect -> effect, FaultEffect::plus, TreeMap::new))
        .forEach((name, effect) ->
            table.row(
                name,
                counts.get(name),
                effect.unavailable(),
                effect.unanswered(),
                effect.longWaits(),
                longestWait(effect)));
    return table;
  }

  /** Returns a table with one row for each injected fault, for an HTML page. */
  TextTable each() {
    TextTable table =
        new TextTable(
            "Injected (s after the start)",
            "Healed (s after the start)",
            "Kind of fault",
            "What happened",
            "Responses with status 503",
            "Requests without a response",
            "Waits over 1\u00a0s",
            "Longest wait (s)");
    for (FaultEffect effect : effects) {
      InjectedFault fault = effect.fault();
      table.row(
          fault == null ? null : seconds(fault.injectedMs(), 1),
          fault == null ? null : seconds(fault.healedMs(), 1),
          effect.name(),
          fault == null ? null : fault.what(),
          effect.unavailable(),
          effect.unanswered(),
          effect.longWaits(),
          longestWait(effect));
    }
    return table;
  }

  private static @Nullable BigDecimal longestWait(FaultEffect effect) {
    return effect.longWaits() == 0 ? null : seconds(effect.longestWaitMs(), 2);
  }

  private static BigDecimal seconds(long ms, int decimals) {
    return BigDecimal.valueOf(ms, 3).setScale(decimals, RoundingMode.HALF_UP);
  }
}
