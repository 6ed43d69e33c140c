package toystore.backup.cli;

import static toystore.toyctl.cli.context.SettingsCheck.OWN_PORTS;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.BackupNotes;
import toystore.backup.BackupUpdater;
import toystore.backup.RestorePoint;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.text.FailureText;
import toystore.internal.time.Deadline;
import toystore.runtime.heap.HeapGrowthLimit;
import toystore.runtime.notes.CopyNote;
import toystore.settings.ConfigException;
import toystore.settings.RecordedSettings;
import toystore.settings.StoreConfig;
import toystore.settings.Topology.Node;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;
import toystore.toyctl.cluster.nodes.NodeClient;

/**
 * {@code toyctl backup follow}, which runs the continuous backup. {@link BackupUpdater} does the
 * copying.
 */
@Command(
    name = "follow",
    description = {
      "Keeps a backup up to date until it is stopped.",
      "Makes a full backup if there is none, and then adds increments with what has"
          + " changed. No sale waits for it. If the store or the target does not answer, it warns"
          + " and tries again. When it is stopped, it copies once more, and the exit code is 1 if"
          + " that fails.",
      "Keep the backups secret, because the codes of all tickets can be computed from them."
    })
public final class FollowCommand extends ToyctlCommand implements BackupUpdater.Environment {
  private static final Duration SHORTEST = Duration.ofMillis(10);
  private static final Duration LONGEST = Duration.ofDays(1);
  private static final Duration RETRY = Duration.ofSeconds(1);

  /**
   * The minimum time before the same warning is printed again, and between two attempts to free a
   * full disk by deleting expired backups.
   */
  private static final Duration REMINDER = Duration.ofMinutes(10);

  private final Map<String, Deadline> warned = new ConcurrentHashMap<>();
  private Deadline nextTidying = Deadline.in(Duration.ZERO);
  private List<Node> nodes = List.of();

  @Mixin private final TargetOptions directory = new TargetOptions();
  @Mixin private final BackupMaking making = new BackupMaking();

  @Option(
      names = "--every",
      paramLabel = "DURATION",
      description = "How often to look for changes (default: 1s).")
  private Duration every = Duration.ofSeconds(1);

  @Override
  public Integer call() throws IOException, InterruptedException {
    making.requireValid();
    if (every.compareTo(SHORTEST) < 0 || every.compareTo(LONGEST) > 0) {
      throw usage("--every", "must be from 10ms to 1d");
    }
    // Fail at once if the settings cannot be loaded. At the start, such an error is a mistake of
    // the user and not a temporary outage, so retrying would not help.
    var _ = connect();
    // After a boot, the store starts at the same time as this command. Make it delay its first
    // sales until it has been compared with the backups.
    expectComparison();
    try (HeapGrowthLimit _ = HeapGrowthLimit.startForClient();
        BackupUpdater updater =
            new BackupUpdater(this, context.timeout(), BackupUpdater.Limits.USUAL)) {
      String backups = directory.use(context, this::usable);
      output.endProgress();
      context.interruption().interruptThisThread();
      follow(updater, notes().copy(backups));
    } finally {
      notes().compared();
    }
    return ExitCode.OK;
  }

  private void follow(BackupUpdater updater, CopyNote first) throws InterruptedException {
    CopyNote known = first;
    try {
      while (!context.interruption().isRequested()) {
        Deadline next = Deadline.in(every);
        watchNodes(updater);
        known = round(updater::copy, known);
        Thread.sleep(known.failure() == null ? next.left() : RETRY);
      }
    } catch (InterruptedException _) {
      // An interrupt is the normal way to stop this command.
    }
    // Clear the interrupt, and copy once more. An operator who stops the continuous backup after
    // the last sale expects that sale to be in the backup.
    var _ = Thread.interrupted();
    context.interruption().endWith(ExitCode.FAILED);
    watchNodes(updater);
    known = round(updater::copyLast, known);
    if (known.failure() != null) {
      throw new ToyctlException(
          ExitCode.FAILED,
          "the last copy to " + known.place(),
          known.failure()
              + (known.currentMs() == null
                  ? "; there is no copy"
                  : "; the copy may lack sales after " + Instant.ofEpochMilli(known.currentMs())),
          "toyctl backup follow --dir " + ShellWord.quoted(known.place()));
    }
    context.interruption().endWith(null);
  }

  /**
   * Tells the updater if the store's list of nodes has changed, so that it saves the new settings.
   * Otherwise a restore would bring back a host that was replaced while the continuous backup was
   * running.
   */
  private void watchNodes(BackupUpdater updater) {
    try {
      RecordedSettings recorded = RecordedSettings.read(context.dataDirectory());
      if (recorded != null && !recorded.nodes().equals(nodes)) {
        if (!nodes.isEmpty()) {
          updater.nodesChanged();
        }
        nodes = recorded.nodes();
      }
    } catch (IOException | ConfigException _) {
      // Keep copying even if the list of nodes cannot be read. A store with a damaged data
      // directory needs its backup most.
    }
  }

  private String usable(BackupDirectory backups) throws IOException {
    notes().requireMounted(backups.target().address());
    try {
      backups.requireWritable();
    } catch (ToyctlException e) {
      // Keep running if the proxy has refused the login. If this process exited, systemd would
      // restart it, and the refused password would be sent again every few seconds.
      if (!directory.wasLoginRefused()) {
        throw e;
      }
      warn("the copy falls behind: " + FailureText.reasonWithPath(e));
    }
    return backups.target().address();
  }

  private CopyNote round(BackupNotes.Work<RestorePoint> copy, CopyNote before)
      throws InterruptedException {
    CopyNote after;
    long begunMs = System.currentTimeMillis();
    try {
      long orders = copy.run().head().orders();
      if (before.failure() != null) {
        output.progress("the copy is up to date again");
        warned.clear();
      }
      after = new CopyNote(before.place(), every.toMillis(), begunMs, orders, null);
    } catch (IOException | RuntimeException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      String why =
          FailureText.isExpected(e)
              ? FailureText.reasonWithPath(e).replaceAll("/\\.draft-[0-9]+", "")
              : e.toString();
      warn("the copy falls behind: " + why);
      tidyIfFull();
      after =
          new CopyNote(before.place(), every.toMillis(), before.currentMs(), before.orders(), why);
    }
    notes().note(after);
    return after;
  }

  private void tidyIfFull() throws InterruptedException {
    try (BackupDirectory backups = open()) {
      if (backups.isFull() && nextTidying.passed()) {
        nextTidying = Deadline.in(REMINDER);
        var _ = making.makeRoom(context, backups, context.settings().load());
      }
    } catch (IOException | RuntimeException _) {
      // Ignored. The caller has already reported that the round failed, and the next round tries
      // again.
    }
  }

  private BackupNotes notes() {
    return BackupNotes.ofCreate(context.dataDirectory(), this::warn);
  }

  @Override
  public StoreConfig connect() {
    context.clients().disconnect();
    return context.settings().load(OWN_PORTS);
  }

  @Override
  public NodeClient client(StoreConfig config) {
    return context.clients().nodes(config);
  }

  @Override
  public BackupDirectory open() throws IOException {
    return directory.open(context, this::warn);
  }

  @Override
  public BackupFiles create(BackupDirectory backups, StoreConfig config)
      throws IOException, InterruptedException {
    BackupFiles created =
        BackupMaking.recordingOutcome(
            context,
            backups,
            () -> making.create(context, backups, config, config, Long.MAX_VALUE));
    making.deleteOld(context, backups, created);
    return created;
  }

  @Override
  public void join(BackupDirectory backups, BackupNotes.Work<BackupFiles> join)
      throws IOException, InterruptedException {
    making.deleteOld(
        context,
        backups,
        BackupMaking.recordingOutcome(
            context,
            backups,
            () -> making.withRoom(context, backups, context.settings().load(), join)));
  }

  @Override
  public void following(BackupDirectory backups, RestorePoint restorePoint) {
    notes().requireMounted(backups.target().address());
    if (!BackupDirectory.name(restorePoint.backup())
        .equals(notes().lastIn(backups.target().address()))) {
      notes().succeeded(backups, restorePoint.backup());
    }
    output.progress("following the store in " + backups.shown(restorePoint.backup().directory()));
  }

  @Override
  public void expectComparison() {
    notes().expectComparison();
  }

  @Override
  public boolean compare(BackupDirectory backups) throws InterruptedException {
    return new LossWatch(context, backups, true).warn(this::warn);
  }

  @Override
  public void warn(String text) {
    warned.values().removeIf(Deadline::passed);
    if (warned.putIfAbsent(text, Deadline.in(REMINDER)) == null) {
      output.warn(text);
    }
  }
}
