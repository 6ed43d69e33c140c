package toystore.toyctl.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import toystore.toyctl.cli.context.ToyctlCommand;
import toystore.toyctl.cluster.ExitCode;

/** {@code toyctl version} */
@Command(name = "version", description = "Shows the versions of the store and of Java.")
final class VersionCommand extends ToyctlCommand {

  /** The JSON output. */
  record Version(String version, String java) {
    String text() {
      return "toyctl " + version + ", Java " + java;
    }
  }

  /** Provides the text for {@code --version}. */
  static final class Provider implements IVersionProvider {
    @Override
    public String[] getVersion() throws IOException {
      return new String[] {version().text()};
    }
  }

  @Override
  public Integer call() throws IOException {
    Version version = version();
    output.data(version, version::text);
    return ExitCode.OK;
  }

  // Reads the version from a file that Maven puts into the jar. The version is "unbuilt" if the
  // classes are not in a jar.
  private static Version version() throws IOException {
    Properties built = new Properties();
    try (InputStream in =
        VersionCommand.class.getResourceAsStream(
            "/META-INF/maven/toystore/toyctl/pom.properties")) {
      if (in != null) {
        built.load(in);
      }
    }
    return new Version(built.getProperty("version", "unbuilt"), Runtime.version().toString());
  }
}
