package toystore.toyctl.cluster.backup.place;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;
import toystore.protocol.api.FailureText;
import toystore.protocol.backup.BackupFiles;
import toystore.protocol.backup.ChangesFile;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * A prefix in a bucket of S3, whose objects have the names of the files in a directory of backups.
 * A temporary directory holds those that a command needs.
 *
 * <p>S3 has neither a lock nor a renaming. So each upload requires that its name is free, and an
 * empty object {@code NAME.incomplete} hides a backup while it is uploaded or deleted.
 */
public final class BucketTarget implements BackupTarget {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[^/\\p{Cntrl}]+)*)/?");

  /** A backup that is incomplete for this long, by the server's clock, has no writer any more. */
  private static final Duration ABANDONED = Duration.ofDays(1);

  private final String bucket;
  private final String prefix;
  private final Path root;
  private final S3Client s3;

  /**
   * @param root an empty directory
   */
  public BucketTarget(String address, BucketAccess access, Path root) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw new ToyctlException(
          ExitCode.USAGE,
          TextTable.printable(address),
          "a bucket has an address such as s3://my-bucket/store, with its name in lower case",
          "toyctl backup list --help");
    }
    this.bucket = parts.group(1);
    this.prefix = (parts.group(2) + "/").substring(1);
    this.root = root;
    this.s3 = access.client();
  }

  @Override
  public Path root() {
    return root;
  }

  @Override
  public String address() {
    return ("s3://" + bucket + "/" + prefix).replaceFirst("/$", "");
  }

  private String key(Path file) {
    return prefix + root.relativize(file);
  }

  @Override
  public List<String> list(Path folder) {
    String start = folder.equals(root) ? prefix : key(folder) + "/";
    return ask(
        () ->
            s3
                .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(start).delimiter("/"))
                .stream()
                .flatMap(
                    page ->
                        Stream.concat(
                            page.contents().stream().map(S3Object::key),
                            page.commonPrefixes().stream().map(common -> common.prefix())))
                .map(key -> key.substring(start.length()).replace("/", ""))
                .filter(name -> !name.matches("\\.{0,2}"))
                .sorted()
                .toList());
  }

  @Override
  public void fetch(Path file) {
    if (Files.exists(file) || !file.normalize().startsWith(root)) {
      return;
    }
    var _ =
        ask(
            () -> {
              Files.createDirectories(requireNonNull(file.getParent()));
              try {
                return s3.getObject(one -> one.bucket(bucket).key(key(file)), file) != null;
              } catch (NoSuchKeyException _) {
                return false;
              }
            });
  }

  @Override
  public void fetchManifests() throws IOException {
    List<String> names = list(root);
    for (String name : names) {
      if (!name.endsWith(INCOMPLETE) && !names.contains(name + INCOMPLETE)) {
        Path backup = root.resolve(name);
        fetch(backup.resolve(BackupFiles.MANIFEST));
        if (!BackupFiles.exist(backup)) {
          // This tells a backup that has lost its manifest from a folder of somebody else.
          fetch(backup.resolve(ChangesFile.NAME));
        }
      }
    }
  }

  @Override
  public boolean add(Path backup, Path file, Content content)
      throws IOException, InterruptedException {
    Path draft = Files.createTempFile(root, ".draft-", "");
    try {
      try (OutputStream out = Files.newOutputStream(draft)) {
        content.writeTo(out);
      }
      return upload(key(file), RequestBody.fromFile(draft));
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Returns false if the object exists, or if another process is writing it. */
  private boolean upload(String key, RequestBody body) {
    return ask(
        () -> {
          try (InputStream in = body.contentStreamProvider().newStream()) {
            String md5 = Md5Utils.md5AsBase64(in);
            return s3.putObject(
                    one -> one.bucket(bucket).key(key).ifNoneMatch("*").contentMD5(md5), body)
                != null;
          } catch (S3Exception e) {
            if (e.statusCode() == 412 || e.statusCode() == 409) {
              return false;
            }
            throw e;
          }
        });
  }

  @Override
  public void requireWritable() {
    String probe = prefix + UUID.randomUUID() + INCOMPLETE;
    var _ = upload(probe, RequestBody.empty());
    boolean overwrites = upload(probe, RequestBody.empty());
    delete(List.of(probe));
    if (overwrites) {
      throw failed(
          "the server ignores If-None-Match, so one writer could overwrite another; use a server with conditional writes",
          null);
    }
  }

  @Override
  public void publish(Path backup, Map<String, Path> known) throws IOException {
    String marker = key(backup) + INCOMPLETE;
    if (!list(backup).isEmpty() || !upload(marker, RequestBody.empty())) {
      throw failed("another process has taken the name of the new backup; try again", null);
    }
    deleteAbandoned(marker);
    for (String name : new FolderTarget(root).list(backup)) {
      Path file = backup.resolve(name);
      Path same = known.get(name);
      if (same != null) {
        var _ =
            ask(
                () ->
                    s3.copyObject(
                        copy ->
                            copy.sourceBucket(bucket)
                                .sourceKey(key(same))
                                .destinationBucket(bucket)
                                .destinationKey(key(file))));
      } else if (!upload(key(file), RequestBody.fromFile(file))) {
        throw failed("the upload of " + key(file) + " was disturbed; try again", null);
      }
    }
    delete(List.of(marker));
  }

  private void deleteAbandoned(String ownMarker) {
    Instant now = ask(() -> s3.headObject(one -> one.bucket(bucket).key(ownMarker)).lastModified());
    for (S3Object object :
        ask(
            () ->
                s3
                    .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(prefix).delimiter("/"))
                    .contents()
                    .stream()
                    .toList())) {
      String name = object.key().substring(prefix.length());
      if (BackupTarget.isIncomplete(name) && object.lastModified().plus(ABANDONED).isBefore(now)) {
        withdraw(root.resolve(name.replace(INCOMPLETE, "")));
      }
    }
  }

  @Override
  public void withdraw(Path backup) {
    String marker = key(backup) + INCOMPLETE;
    var _ = upload(marker, RequestBody.empty());
    ask(() ->
            s3
                .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(key(backup) + "/"))
                .contents()
                .stream()
                .map(S3Object::key)
                .gather(Gatherers.windowFixed(1_000))
                .toList())
        .forEach(this::delete);
    delete(List.of(marker));
  }

  private void delete(List<String> keys) {
    List<ObjectIdentifier> objects =
        keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    var errors =
        ask(() -> s3.deleteObjects(all -> all.bucket(bucket).delete(list -> list.objects(objects))))
            .errors();
    if (!errors.isEmpty()) {
      throw failed(
          errors.getFirst().key() + " cannot be deleted: " + errors.getFirst().code(), null);
    }
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  private <T> T ask(Call<T> call) {
    try {
      return call.run();
    } catch (S3Exception e) {
      String code = e.awsErrorDetails() == null ? null : e.awsErrorDetails().errorCode();
      throw failed(
          "the server answers "
              + e.statusCode()
              + (code == null ? "" : " " + code)
              + switch (e.statusCode()) {
                case 401, 403 -> "; check the credentials, their rights, and the clock";
                case 404 -> "; create the bucket, or correct its name";
                case 301, 307, 400 -> "; check AWS_REGION and AWS_ENDPOINT_URL";
                default -> "";
              },
          e);
    } catch (SdkException | UncheckedIOException | IOException e) {
      Throwable cause = e;
      while (cause.getCause() != null && !(cause instanceof SSLException)) {
        cause = cause.getCause();
      }
      throw failed(
          "the request has failed: "
              + (FailureText.isExpected(cause)
                  ? FailureText.reasonWithPath(cause)
                  : "the answer is not one of S3")
              + "; check AWS_ENDPOINT_URL and the network",
          e);
    }
  }

  private ToyctlException failed(String why, @Nullable Throwable cause) {
    return new ToyctlException(
        ExitCode.FAILED,
        "backups in " + address(),
        TextTable.printable(why),
        "toyctl backup list --help",
        cause);
  }

  @Override
  public void close() {
    s3.close();
  }
}
