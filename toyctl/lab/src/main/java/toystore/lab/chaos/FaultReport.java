package toystore.lab.chaos;

import toystore.lab.report.ReportPage;

/** The result of an experiment that injects faults into a store. */
public interface FaultReport {
  /** Returns whether the store kept all its promises (see docs/internals/correctness.md). */
  boolean holds();

  /** Returns the results of the check of each promise. */
  PromiseReport proof();

  /** Returns the report as an HTML page. */
  ReportPage page();

  /** Returns the report as text for a terminal. */
  String text();
}
