package toystore.toyctl.cli.diagnosis;

import static toystore.toyctl.cli.context.SettingsCheck.CERTIFICATE;
import static toystore.toyctl.cli.context.SettingsCheck.USABLE_FILE;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import toystore.internal.call.Call;
import toystore.internal.call.CatalogCalls;
import toystore.internal.codec.Json;
import toystore.internal.http.SetupRisk;
import toystore.internal.time.Deadline;
import toystore.settings.ConfigException;
import toystore.settings.EngineChange;
import toystore.settings.ReplicationSettings.Engine;
import toystore.settings.StoreConfig;
import toystore.toyctl.cli.context.Hints;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ErrorText;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.doctor.Finding;
import toystore.toyctl.cluster.doctor.HostChecks;
import toystore.toyctl.cluster.doctor.ProxyChecks;
import toystore.toyctl.cluster.doctor.SettingsChecks;
import toystore.toyctl.cluster.process.AotCaches;
import toystore.toyctl.cluster.status.BackupStatus;
import toystore.toyctl.cluster.status.StatusReader;
import toystore.toyctl.cluster.verify.StockReader;

/** {@code toyctl doctor} */
@Command(
    name = "doctor",
    description = {
      "Checks whether this host and the settings are suitable for the store.",
      "Checks Java, ports, disk space, the time of a sync, limits, time zones, clocks,"
          + " certificates, the proxy's socket, start-up caches, backups, set-ups of products that can oversell, and settings that work against each other. The exit code is 1 if there is a problem."
    })
public final class DoctorCommand extends ToyctlCommand {
  private static final String CACHES = "start-up caches";
  private static final Duration CATALOG_WAIT = Duration.ofSeconds(2);

  record Risks(List<SetupRisk> data) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    StoreConfig config = context.settings().load(CERTIFICATE);
    List<Finding> findings = new ArrayList<>(new HostChecks(config, context.dataDirectory()).run());
    StatusReader.Inspection inspection =
        new StatusReader(config, context.dataDirectory()).inspect(List.of(), List.of());
    findings.add(
        finding(
            "clocks",
            inspection.report().wrongClocks().lines().toList(),
            inspection.report().comparedClocks()));
    findings.add(settings(SettingsChecks.differences(config, inspection.running())));
    if (config.security().hasProxySockets()) {
      findings.add(
          finding(
              "proxy",
              ProxyChecks.obstacles(config.security()),
              "the user " + config.security().proxyUser() + " may use the socket"));
    }
    setups(config).ifPresent(findings::add);
    findings.add(caches(config));
    findings.add(backups(inspection.report().backup()));
    inspection
        .histories()
        .forEach(text -> findings.add(new Finding("histories", Finding.Result.PROBLEM, text)));
    findings.addAll(inspection.certificates());
    if (config.security().encrypted() && inspection.certificates().isEmpty()) {
      findings.add(
          new Finding(
              "certificates",
              Finding.Result.OK,
              "those of this host and of all nodes that answer last three more weeks"));
    }
    output.diagnosis(findings, () -> table(findings).render());
    return findings.stream().anyMatch(finding -> finding.result() == Finding.Result.PROBLEM)
        ? ExitCode.FAILED
        : ExitCode.OK;
  }

  /**
   * Asks the catalog for products and pools whose sale setup is risky, for example because it can
   * oversell. Returns empty if no catalog replica answers, because only a running catalog can
   * perform this check.
   */
  private Optional<Finding> setups(StoreConfig config) throws IOException, InterruptedException {
    var answer =
        new StockReader(config, context.clients().nodes(config))
            .ask(CatalogCalls.SETUP_RISKS.with(Call.NOTHING), Deadline.in(CATALOG_WAIT));
    if (answer == null) {
      return Optional.empty();
    }
    List<String> messages =
        Json.fromJson(answer.bytes(), Risks.class).data().stream()
            .map(risk -> TextTable.printable(risk.message()))
            .toList();
    return Optional.of(finding("products", messages, "the store would accept each set-up today"));
  }

  private static Finding backups(@Nullable BackupStatus status) {
    return new Finding(
        "backups",
        status != null && !status.losses().isEmpty()
            ? Finding.Result.PROBLEM
            : status == null || status.needsAttention()
                ? Finding.Result.WARNING
                : Finding.Result.OK,
        status == null
            ? "none is known; run " + Hints.program() + " backup follow"
            : status.sentences().stream()
                .map(
                    text -> text.replaceFirst("(?s)\\n.*", "; 'toyctl status' names both ways out"))
                .collect(Collectors.joining("; ")));
  }

  private Finding caches(StoreConfig config) {
    Engine engine = config.replication().engine();
    boolean shared = config.jvm().oneProcess();
    AotCaches caches =
        shared
            ? context.distribution().sharedAotCaches(engine)
            : context.distribution().aotCaches(engine);
    if (caches.haveProfiles()) {
      return new Finding(CACHES, Finding.Result.OK, "trained under load");
    }
    String lack =
        caches.areCurrent()
            ? "they were made without load, so nodes reach their full speed later"
            : "none fit "
                + (shared ? "jvm.one-process" : "the engine " + EngineChange.name(engine))
                + ", so nodes start slowly";
    String train = engine == Engine.BUILTIN && !shared ? "train" : "--config FILE train";
    return new Finding(
        CACHES,
        Finding.Result.WARNING,
        lack + "; before a sale, run " + Hints.program() + " " + train + " and restart the nodes");
  }

  private Finding settings(List<String> differences) {
    try {
      List<String> warnings =
          new ArrayList<>(SettingsChecks.conflicts(context.settings().load(USABLE_FILE)));
      warnings.addAll(differences);
      return finding("settings", warnings, "no settings contradict each other");
    } catch (ConfigException e) {
      return new Finding("settings", Finding.Result.PROBLEM, ErrorText.reason(e));
    }
  }

  private static Finding finding(String check, List<String> warnings, String ok) {
    List<String> texts = warnings.stream().filter(line -> !line.isBlank()).toList();
    return texts.isEmpty()
        ? new Finding(check, Finding.Result.OK, ok)
        : new Finding(check, Finding.Result.WARNING, String.join("; ", texts));
  }

  private static TextTable table(List<Finding> findings) {
    TextTable table = new TextTable("CHECK", "RESULT", "DETAILS");
    findings.forEach(finding -> table.row(finding.check(), finding.result(), finding.details()));
    return table;
  }
}
