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
import org.jspecify.annotations.Nullable;
import toystore.lab.grade.judge.Dialects;
import toystore.lab.grade.judge.GradeFinding;
import toystore.lab.grade.judge.RecordComparison;
import toystore.lab.grade.judge.StageChecker;
import toystore.lab.grade.judge.UsualCause;
import toystore.lab.grade.nodes.FolderCopies;
import toystore.lab.grade.nodes.GradedNodes;
import toystore.lab.grade.nodes.StoreFile;
import toystore.lab.grade.nodes.StoreFile.Node;
import toystore.lab.grade.nodes.StoreFileReader;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Runs {@code toyctl grade}, which tests someone else's store, typically a student's. It builds the
 * store, and runs each test stage on a fresh copy of the store's folder.
 */
public final class Grader {
  private final long seed;
  private final Duration waitLimit;
  private final Consumer<String> progress;
  private final GradedStoreTraits traits = new GradedStoreTraits();
  private final List<StageResult> results = new ArrayList<>();
  private boolean started;
  private Duration gracePeriod = Duration.ZERO;
  private @Nullable ToyctlException obstacle;

  /**
   * Creates a grader without starting anything.
   *
   * @param waitLimit the longest time to wait for an answer, or for the replicas to agree. The
   *     start of a node may take 3 times as long, and the build 20 times
   */
  public Grader(long seed, Duration waitLimit, Consumer<String> progress) {
    this.seed = seed;
    this.waitLimit = waitLimit;
    this.progress = progress;
  }

  /**
   * Runs the stages. Every stage gets a result, even if the run is aborted, and no process of the
   * store is left running.
   *
   * @param path the YAML file that describes the store
   * @param onResult receives the result of each stage. It is not called if the run is aborted
   *     before the store has ever started
   * @throws ToyctlException if some stage could not begin and no stage has failed
   */
  public void run(Path path, List<GradeStage> stages, Consumer<StageResult> onResult)
      throws IOException, InterruptedException {
    String skipReason = "the run has ended early";
    try {
      StoreFile file = StoreFileReader.read(path);
      List<Path> orders =
          file.replicas().stream().map(Node::orders).filter(Objects::nonNull).toList();
      if (Set.copyOf(orders).size() < orders.size()) {
        traits.notes.add("Two replicas have the same file as 'orders', so they cannot differ.");
      }
      if (!file.otherForms().isEmpty()) {
        traits.notes.add(
            "The store's file describes another form than the assignment's, with '%s'."
                .formatted(String.join("', '", file.otherForms())));
      }
      try (FolderCopies copies = new FolderCopies(file, traits.notes::add)) {
        copies.build(waitLimit.multipliedBy(20));
        for (GradeStage stage : stages) {
          results.add(run(stage, file, copies));
          onResult.accept(results.getLast());
        }
      }
    } catch (ToyctlException e) {
      skipReason = blockedBy(e);
    } finally {
      // Mark the remaining stages as skipped, so that the finished stages can still be reported
      // after an error or Ctrl-C.
      for (GradeStage stage : stages.subList(results.size(), stages.size())) {
        results.add(StageResult.skip(stage, skipReason));
        if (started) {
          onResult.accept(results.getLast());
        }
      }
    }
    if (obstacle != null && report().holds()) {
      throw obstacle;
    }
  }

  /** Returns the report of the stages that have ended so far. */
  public GradeReport report() {
    return new GradeReport(seed, List.copyOf(results), List.copyOf(traits.notes));
  }

  /** Returns whether the store has started successfully in at least one stage. */
  public boolean hasStarted() {
    return started;
  }

  /**
   * Returns the message of an error that prevented a stage from beginning, as a single line. Also
   * saves the first such error of the run, so that it can be thrown at the end.
   */
  private String blockedBy(ToyctlException reason) {
    obstacle = Objects.requireNonNullElse(obstacle, reason);
    return TextTable.printable(String.valueOf(reason.getMessage()).replaceAll("\\s*\n\\s*", " "));
  }

  private StageResult run(GradeStage stage, StoreFile file, FolderCopies copies)
      throws IOException, InterruptedException {
    String cannotSell = traits.cannotSell;
    if (cannotSell != null) {
      return StageResult.skip(stage, cannotBegin(cannotSell));
    }
    if (file.replicas().size() < stage.replicas) {
      return StageResult.skip(stage, "the file has too few nodes with the role order");
    }
    try (GradedNodes nodes = new GradedNodes(file, copies, waitLimit.multipliedBy(3), progress)) {
      nodes.setGracePeriod(gracePeriod);
      Dialects dialects = new Dialects(file.fields(), traits.notes::add, (_, _) -> {});
      ShopClient client = new ShopClient(file, traits, dialects, waitLimit);
      StageResult result =
          run(stage, new GradedStore(file, nodes, client, traits, waitLimit, new ArrayList<>()));
      started = true;
      return result;
    } catch (GradedNodes.LatePortFailure _) {
      progress.accept(
          "a node has failed at its second port; repeating the stage with slower starts");
      gracePeriod = waitLimit.dividedBy(6);
      return run(stage, file, copies);
    } catch (ToyctlException e) {
      if (!started) {
        throw e;
      }
      return StageResult.skip(stage, blockedBy(e));
    }
  }

  private String cannotBegin(String sentence) {
    return blockedBy(
        new ToyctlException(
            ExitCode.FAILED,
            "the store fails before any kill or crowd",
            sentence + " The stage api shows the evidence",
            null));
  }

  private StageResult run(GradeStage stage, GradedStore store)
      throws IOException, InterruptedException {
    List<GradeFinding> findings = new ArrayList<>();
    StageScripts scripts = null;
    boolean completed = false;
    try {
      // Seed each stage separately, so that its random choices do not depend on which stages ran
      // before it.
      scripts =
          new StageScripts(store, store.open(), new Random(31 * seed + stage.label().hashCode()));
      if (!scripts.hasStockFor(stage)) {
        return StageResult.skip(stage, "the products have too little stock; give each 100");
      }
      scripts.run(stage);
      completed = true;
    } catch (GradedStore.StageOver over) {
      findings.addAll(over.findings);
    }
    store
        .nodes()
        .ended()
        .ifPresent(end -> findings.addFirst(GradedStore.finding(end, ", without a kill")));
    findings.addAll(new StageChecker(store.client().history()).findings());
    RecordComparison files = null;
    if (scripts != null) {
      findings.addAll(scripts.findings());
      files = scripts.comparison().orElse(null);
    }
    // Decide whether the store's faults affected its clients. Each finding so far is about an
    // answer to a client, except the finding that a node has exited, which clients need not notice.
    // Clients cannot see differences between the replicas either, so the findings about such
    // differences are added only after this decision.
    boolean hurtClients = !findings.stream().allMatch(each -> each.hasCause(UsualCause.NODE_ENDED));
    if (files != null) {
      findings.addAll(files.findings());
    }
    if (!traits.hasSold && !findings.isEmpty()) {
      traits.cannotSell = findings.getFirst().sentence();
    }

    ExtraStageChecks last = new ExtraStageChecks(store);
    boolean skipped = false;
    List<String> remarks = new ArrayList<>();
    if (stage == GradeStage.API) {
      addFittingFields(findings, last);
    } else if (scripts == null || !scripts.hasBegun()) {
      skipped = true;
      remarks.add(cannotBegin(findings.getFirst().sentence()));
      findings.clear();
    } else if (stage == GradeStage.CACHE && completed) {
      remarks.add(last.lookForCache(store.client().history().sales().getFirst().order().name()));
    } else if (files == null && stage.replicas > 0) {
      remarks.add("it has ended before the replicas were compared");
    } else if (files != null && stage.isBasic() && findings.isEmpty()) {
      Node returned = stage.victim(store.file());
      ExtraStageChecks.Survivors alone = last.askAlone(returned, files.compared());
      findings.addAll(alone.findings());
      if (findings.isEmpty() && !files.compared().contains(returned.name())) {
        skipped = !alone.allOrdersReturned();
        remarks.add(
            (skipped
                    ? "the orders of %s were not seen, neither in 'orders' nor when it was asked alone"
                    : "%s had all orders when it was asked alone")
                .formatted(returned.name()));
      }
    }
    if (files != null) {
      findings.replaceAll(files::review);
    }
    if (files != null && !files.unread().isEmpty() && !skipped) {
      remarks.add("not all replicas were compared");
    }
    return new StageResult(
        stage,
        skipped,
        String.join("; ", remarks),
        findings,
        hurtClients,
        Optional.ofNullable(files),
        store.client().history(),
        store.nodes().outputs());
  }

  /**
   * Adds a suggestion to the first finding whose likely cause is an unexpected format of the
   * store's answers. The suggestion is a {@code fields} section for the store's YAML file. With
   * that section, the grader could parse the answers to product queries, purchases and order
   * queries.
   */
  private static void addFittingFields(List<GradeFinding> findings, ExtraStageChecks last)
      throws InterruptedException {
    List<GradeFinding> forms =
        findings.stream().filter(each -> each.hasCause(UsualCause.OTHER_FORM)).toList();
    List<String> lines = forms.isEmpty() ? List.of() : last.suggestFields();
    if (!lines.isEmpty()) {
      findings.set(findings.indexOf(forms.getFirst()), forms.getFirst().with(lines));
    }
  }
}
