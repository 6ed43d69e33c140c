package toystore.lab.missing;

import java.util.List;
import toystore.lab.chaos.PromiseReport;

/**
 * The result of an experiment on a store from which one safety mechanism (a {@link MissingPart},
 * such as fsync) was removed on purpose. The experiment should show that the store then breaks one
 * of its documented guarantees, which are called promises.
 *
 * @param missing a description of the removed mechanism
 * @param promise the promise that the store should break without this mechanism
 * @param evidence the findings that show that the store broke this promise
 * @param asExpected whether the store broke this promise. In the control experiment, which removes
 *     no mechanism, this is true if the store kept all promises
 * @param proof the complete report of the checks of all promises
 */
public record MissingPartReport(
    String missing,
    String promise,
    List<String> evidence,
    boolean asExpected,
    PromiseReport proof) {
  /** The maximum number of findings that {@link #text} lists. */
  private static final int SHOWN = 5;

  public MissingPartReport {
    evidence = List.copyOf(evidence);
  }

  static MissingPartReport of(MissingPart missing, PromiseReport proof) {
    List<String> evidence = missing.evidence(proof.findings());
    return new MissingPartReport(
        missing.inWords(),
        missing.promise(),
        evidence,
        missing == MissingPart.NOTHING ? proof.holds() : !evidence.isEmpty(),
        proof);
  }

  /** Returns the report as text for a terminal. */
  public String text() {
    return proof.text() + "\n\n" + conclusion();
  }

  private String conclusion() {
    if (proof.holds()) {
      return "The store kept all promises.";
    }
    if (evidence.isEmpty()) {
      return "The checks found these problems:" + list(proof.findings());
    }
    return "Without " + missing + ", the store broke promise " + promise + "." + list(evidence);
  }

  private static String list(List<String> findings) {
    StringBuilder lines = new StringBuilder();
    findings.stream().limit(SHOWN).forEach(finding -> lines.append("\n  ").append(finding));
    if (findings.size() > SHOWN) {
      lines.append("\n  … and ").append(findings.size() - SHOWN).append(" more");
    }
    return lines.toString();
  }
}
