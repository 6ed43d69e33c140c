package toystore.backup.cli;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import toystore.backup.BackupDirectory;
import toystore.backup.targets.RefusedLogins;
import toystore.internal.text.FailureText;
import toystore.toyctl.cli.context.CommandContext;
import toystore.toyctl.cluster.ShellWord;
import toystore.toyctl.cluster.ToyctlException;

/** The options that select the target: the directory or bucket that contains the backups. */
public final class TargetOptions {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "The directory that contains the backups, or s3://BUCKET/PREFIX (default: the"
              + " name of the data directory with '-backups', beside it; 'heal' and 'backup"
              + " compare' prefer the target of the last backup).")
  private @Nullable String address;

  @Option(
      names = "--credentials",
      paramLabel = "FILE",
      description =
          "A file with lines NAME=VALUE that give access to the bucket: AWS_ACCESS_KEY_ID,"
              + " AWS_SECRET_ACCESS_KEY, AWS_REGION, AWS_ENDPOINT_URL and AWS_CA_BUNDLE. For a"
              + " server without conditional writes, add BUCKET_SINGLE_WRITER=true, and run only"
              + " one continuous backup (default: the environment variables).")
  private @Nullable Path credentials;

  @Option(
      names = "--temp-dir",
      paramLabel = "DIR",
      description =
          "Where to put files from a bucket, joined increments, and the store of a check"
              + " (default: the system's temporary directory).")
  private Path temporary = Path.of(System.getProperty("java.io.tmpdir"));

  private final RefusedLogins refused = new RefusedLogins();

  /** The work that a command does with the opened target. */
  @FunctionalInterface
  public interface Work<T> {
    T run(BackupDirectory directory) throws IOException, InterruptedException;
  }

  public boolean isNamed() {
    return address != null;
  }

  /** Selects this target, unless the user has given one with {@code --dir}. */
  public void defaultTo(@Nullable String usual) {
    address = address == null ? usual : address;
  }

  public Path temporary() {
    return temporary;
  }

  /** Returns whether the HTTP proxy for the bucket has refused a login of this command. */
  boolean wasLoginRefused() {
    return refused.exist();
  }

  /** Opens the target. The caller must close it. */
  public BackupDirectory open(CommandContext context, Consumer<String> warnings)
      throws IOException {
    Path data = context.dataDirectory().toAbsolutePath().normalize();
    return BackupDirectory.at(
        requireNonNullElse(address, data + "-backups"), credentials, refused, temporary, warnings);
  }

  /**
   * Opens the target, runs the work, and closes the target. If the work fails, temporary paths in
   * the error message are replaced with the address of the target.
   */
  public <T> T use(CommandContext context, Work<T> work) throws IOException, InterruptedException {
    try (BackupDirectory directory = open(context, context.output()::warnOnce)) {
      try {
        return work.run(directory);
      } catch (ToyctlException e) {
        String remedy = e.remedy();
        throw new ToyctlException(
            e.exitCode(),
            directory.shown(e.what()),
            directory.shown(e.why()),
            remedy == null ? null : withCredentials(directory.shown(remedy)),
            e);
      } catch (IOException e) {
        throw FailureText.isExpected(e)
            ? new IOException(directory.shown(FailureText.reasonWithPath(e)), e)
            : e;
      }
    }
  }

  private String withCredentials(String command) {
    return credentials != null && command.matches("toyctl .*backup .* --dir '?s3://.*")
        ? command + " --credentials " + ShellWord.quoted(credentials)
        : command;
  }
}
