package toystore.lab.missing;

import java.util.List;
import toystore.lab.chaos.PromiseReport;

/**
 * The result of a run without one part of the store.
 *
 * @param missing the part, in words
 * @param promise the promise that the store breaks without this part
 * @param evidence the findings which show that the store broke this promise
 * @param asExpected whether the store broke this promise, or, if no part was missing, whether the
 *     store kept all promises
 */
public record MissingPartReport(
    String missing,
    String promise,
    List<String> evidence,
    boolean asExpected,
    PromiseReport proof) {
  /** The text contains at most this many findings. */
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

  /** The report as text, for a terminal. */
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
