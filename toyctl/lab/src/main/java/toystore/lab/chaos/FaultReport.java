package toystore.lab.chaos;

import toystore.lab.report.ReportPage;

/** The result of an experiment that injects faults into a store. */
public interface FaultReport {
  /** Whether all promises held. */
  boolean holds();

  /** The results of the check of each promise. */
  PromiseReport proof();

  /** The report as an HTML page. */
  ReportPage page();

  /** The report as text for a terminal. */
  String text();
}
