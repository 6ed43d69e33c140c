package toystore.lab.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.StageChecker;
import toystore.lab.grade.nodes.FolderCopies;
import toystore.lab.grade.nodes.GradedNodes;
import toystore.lab.grade.nodes.StoreFile;
import toystore.lab.grade.nodes.StoreFile.Node;

/** Builds a store, and runs each stage on a fresh copy of it. */
public final class Grader {
  private final StoreFile file;
  private final long seed;
  private final Duration patience;
  private final Consumer<String> progress;
  private final StoreHabits habits = new StoreHabits();
  private final List<StageResult> results = new ArrayList<>();

  /**
   * Prepares a grading, and starts nothing yet.
   *
   * @param patience the longest wait for an answer or for the replicas. A start may take 3 times as
   *     long, and the build 20 times
   */
  public Grader(StoreFile file, long seed, Duration patience, Consumer<String> progress) {
    this.file = file;
    this.seed = seed;
    this.patience = patience;
    this.progress = progress;
    List<Path> orders =
        file.replicas().stream().map(Node::orders).filter(Objects::nonNull).toList();
    if (Set.copyOf(orders).size() < orders.size()) {
      habits.notes.add("Two replicas have the same file as 'orders', so they cannot differ.");
    }
  }

  /** Throws a {@code ToyctlException} if the store cannot be started. It leaves no process. */
  public void run(List<GradeStage> stages, Consumer<StageResult> onResult)
      throws IOException, InterruptedException {
    try (FolderCopies copies = new FolderCopies()) {
      copies.build(file, patience.multipliedBy(20));
      for (GradeStage stage : stages) {
        results.add(run(stage, copies));
        onResult.accept(results.getLast());
      }
    } finally {
      // After an error or Ctrl-C, the stages that have ended are still worth a report.
      for (int next = results.size(); next > 0 && next < stages.size(); next++) {
        results.add(StageResult.skip(stages.get(next), "the run has ended early"));
        onResult.accept(results.getLast());
      }
    }
  }

  /** The report of the stages that have ended. */
  public GradeReport report() {
    return new GradeReport(seed, List.copyOf(results), List.copyOf(habits.notes));
  }

  private StageResult run(GradeStage stage, FolderCopies copies)
      throws IOException, InterruptedException {
    if (file.replicas().size() < stage.replicas) {
      return StageResult.skip(stage, "the file has too few nodes with the role order");
    }
    try (GradedNodes nodes = new GradedNodes(file, copies, patience.multipliedBy(3), progress)) {
      ShopClient client = new ShopClient(file, habits, patience);
      GradedStore store = new GradedStore(file, nodes, client, habits, patience);
      List<GradeFinding> findings = new ArrayList<>();
      StageScripts scripts = null;
      try {
        // A stage makes the same choices, whichever stages have run before it.
        scripts =
            new StageScripts(store, store.open(), new Random(31 * seed + stage.label().hashCode()));
        if (!scripts.hasStockFor(stage)) {
          return StageResult.skip(stage, "the products have too little stock; give each 100");
        }
        scripts.run(stage);
      } catch (GradedStore.StageOver over) {
        findings.addAll(over.findings);
      }
      nodes
          .ended()
          .ifPresent(end -> findings.addFirst(GradedStore.finding(end, ", without a kill")));
      findings.addAll(new StageChecker(client.history()).findings());
      Optional<RecordComparison> comparison = Optional.empty();
      if (scripts != null) {
        comparison = scripts.comparison();
        findings.addAll(scripts.findings());
      }
      comparison.ifPresent(replicas -> findings.addAll(replicas.findings()));
      return new StageResult(
          stage, Optional.empty(), findings, comparison, client.history(), nodes.outputs());
    }
  }
}
