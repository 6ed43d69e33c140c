package toystore.toyctl.cli.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import toystore.config.RememberedSettings;
import toystore.config.StoreConfig;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.ToyctlException;

/** {@code toyctl service …} */
@Command(
    name = "service",
    description = "Lets systemd run the nodes of this host.",
    synopsisSubcommandLabel = "(install | uninstall)")
public final class ServiceCommand {
  /** The directory of the unit file. */
  static final class UnitDirectory {
    @Option(
        names = "--directory",
        paramLabel = "DIR",
        description = "The directory of the unit file (default: /etc/systemd/system).")
    private Path directory = Path.of("/etc/systemd/system");

    Path file() {
      return directory.resolve(SystemdUnit.NAME);
    }

    /** A host has one service, so a command for one store can end that of another. */
    void warnOfOtherStore(CommandContext context) throws IOException {
      if (Files.exists(file())) {
        Path data = context.dataDirectory();
        SystemdUnit.otherStore(
                Files.readString(file()), Files.exists(data) ? data.toRealPath() : data)
            .ifPresent(
                other ->
                    context.output().warn("the service no longer starts the store in " + other));
      }
    }
  }

  /** The JSON output. */
  record UnitFile(String file) {}

  /** {@code toyctl service install} */
  @Command(
      name = "install",
      description = {
        "Writes a unit file for systemd. The service starts the nodes of this host when the host"
            + " starts, and restarts nodes that crash.",
        "The options --data and --config select the store."
      })
  public static final class InstallCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(
        names = "--user",
        paramLabel = "NAME",
        defaultValue = "toystore",
        description = "The user who runs the nodes. Default: ${DEFAULT-VALUE}.")
    private String user = "";

    @Mixin private final UnitDirectory unit = new UnitDirectory();

    public InstallCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException {
      requireUser();
      StoreConfig config = context.settings();
      // The program find, which changes the owner of the files, does not follow symbolic links.
      Path data = Files.createDirectories(context.dataDirectory()).toRealPath();
      List<String> options = new ArrayList<>(List.of("--data", data.toString()));
      Path settings = context.configFile();
      if (settings != null) {
        options.addAll(List.of("--config", settings.toAbsolutePath().normalize().toString()));
      }
      options.addAll(List.of("--port-base", Integer.toString(config.portBase())));
      List<Path> owned = new ArrayList<>(List.of(data));
      if (config.security().encrypted()) {
        owned.add(config.security().certificateDirectory().toRealPath());
      }
      unit.warnOfOtherStore(context);
      warnOfClosedPaths(owned, settings == null ? RememberedSettings.file(data) : settings);
      Files.writeString(
          unit.file(),
          new SystemdUnit(
                  context.distribution().home().toAbsolutePath(),
                  Path.of(System.getProperty("java.home")),
                  data,
                  owned,
                  user,
                  options)
              .text(),
          StandardCharsets.UTF_8);
      context.output().outcome(new UnitFile(unit.file().toString()), () -> "wrote " + unit.file());
      context.output().hint("systemctl daemon-reload && systemctl enable --now toystore");
      return ExitCode.OK;
    }

    /** Otherwise only the journal of systemd would tell, after the store has been stopped. */
    private void warnOfClosedPaths(List<Path> owned, @Nullable Path settings) throws IOException {
      ClosedPaths closed = new ClosedPaths(user);
      for (Path directory : owned) {
        closed.reach(directory);
      }
      for (Path part : context.distribution().parts()) {
        closed.read(part);
      }
      closed.read(Path.of(System.getProperty("java.home"), "bin", "java"));
      if (settings != null && owned.stream().noneMatch(settings.toRealPath()::startsWith)) {
        closed.read(settings);
      }
      if (!closed.list().isEmpty()) {
        context
            .output()
            .warn(
                "the permissions of "
                    + closed.list()
                    + " keep the user "
                    + user
                    + " from files of the service; move these files, or allow it with chmod o+rX");
      }
    }

    private void requireUser() throws IOException {
      try {
        var _ =
            Path.of("/")
                .getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(user);
      } catch (UserPrincipalNotFoundException e) {
        throw new ToyctlException(
            ExitCode.USAGE,
            "--user",
            "there is no user '" + user + "' on this host",
            "useradd --system --user-group " + user,
            e);
      }
    }
  }

  /** {@code toyctl service uninstall} */
  @Command(name = "uninstall", description = "Deletes the unit file. The data of the store remain.")
  public static final class UninstallCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin private final UnitDirectory unit = new UnitDirectory();

    public UninstallCommand(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws IOException {
      Path file = unit.file();
      Path enabled = file.resolveSibling("multi-user.target.wants").resolve(SystemdUnit.NAME);
      if (Files.exists(enabled, LinkOption.NOFOLLOW_LINKS)) {
        throw new ToyctlException(
            ExitCode.IN_USE,
            "service",
            "systemd still starts the service; nothing was deleted",
            "systemctl disable --now toystore");
      }
      unit.warnOfOtherStore(context);
      boolean deleted = Files.deleteIfExists(file);
      context
          .output()
          .outcome(
              new UnitFile(file.toString()),
              () -> deleted ? "deleted " + file : file + " does not exist");
      if (deleted) {
        context.output().hint("systemctl daemon-reload");
      }
      return ExitCode.OK;
    }
  }
}
