package toystore.backup.targets;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;
import toystore.internal.stored.backup.BackupFiles;
import toystore.internal.stored.backup.ChangesFile;
import toystore.toyctl.cluster.ExitCode;
import toystore.toyctl.cluster.TextTable;
import toystore.toyctl.cluster.ToyctlException;

/**
 * Stores backups below a prefix in an S3 bucket. The objects have the same names as the files in a
 * directory of backups. The files that a command needs are downloaded to a temporary directory.
 *
 * <p>S3 has neither locks nor renaming. So each upload is conditional, and fails if the object
 * already exists. And while a backup is being uploaded or deleted, a marker object {@code
 * NAME.incomplete} tells readers to ignore it.
 */
public final class BucketTarget implements BackupTarget {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "s3://([a-z0-9][a-z0-9._-]{1,61}[a-z0-9])((?:/(?!\\.\\.?(?:/|$))[^/\\p{Cntrl}]+)*)/?");

  /**
   * The age at which an incomplete backup counts as abandoned by its writer, and is deleted. The
   * age is measured by the server's clock.
   */
  private static final Duration ABANDONED = Duration.ofDays(1);

  private static final int PARALLEL_DELETES = 16;

  private final Set<String> cold = new ConcurrentSkipListSet<>();
  private final Consumer<String> warnings;
  private final boolean singleWriter;
  private final String bucket;
  private final String prefix;
  private final Path root;
  private final S3Client s3;

  /**
   * @param root an empty local directory for the downloaded files
   * @param warnings receives a sentence about each backup with files in cold storage
   */
  public BucketTarget(String address, BucketAccess access, Path root, Consumer<String> warnings) {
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
    this.warnings = warnings;
    this.singleWriter = access.hasSingleWriter();
    this.s3 = access.client();
  }

  @Override
  public Path root() {
    return root;
  }

  @Override
  public String address() {
    return address(prefix);
  }

  private String address(String key) {
    return ("s3://" + bucket + "/" + key).replaceFirst("/$", "");
  }

  private String key(Path file) {
    return prefix + root.relativize(file);
  }

  @Override
  public List<String> list(Path folder) {
    return entries(folder).stream()
        .map(name -> name.replace("/", ""))
        .filter(name -> !name.matches("\\.{0,2}"))
        .sorted()
        .toList();
  }

  /** Returns the names of the entries in a folder. The names of subfolders end with a slash. */
  private List<String> entries(Path folder) {
    String start = folder.equals(root) ? prefix : key(folder) + "/";
    return ask(
        start,
        () ->
            s3
                .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(start).delimiter("/"))
                .stream()
                .flatMap(page ->
                    Stream.concat(
                        page.contents().stream().map(S3Object::key),
                        page.commonPrefixes().stream().map(common -> common.prefix())))
                .map(key -> key.substring(start.length()))
                .toList());
  }

  /**
   * Downloads a file, unless it is already there. A file in cold storage causes only a warning and
   * stays missing, so that the other backups remain usable.
   */
  @Override
  public void fetch(Path file) {
    if (Files.exists(file) || !file.normalize().startsWith(root)) {
      return;
    }
    var _ =
        ask(
            key(file),
            () -> {
              Files.createDirectories(requireNonNull(file.getParent()));
              try {
                return s3.getObject(one -> one.bucket(bucket).key(key(file)), file) != null;
              } catch (NoSuchKeyException _) {
                return false;
              } catch (S3Exception e) {
                if (!BucketErrors.code(e).equals("InvalidObjectState")) {
                  throw e;
                }
                noteCold(root.relativize(file).getName(0).toString());
                return false;
              }
            });
  }

  private void noteCold(String backup) {
    if (cold.add(backup)) {
      warnings.accept(
          "the backup "
              + TextTable.printable(backup)
              + " has files in cold storage; to use it, let your provider bring them back");
    }
  }

  @Override
  public Set<String> coldBackups() {
    return Set.copyOf(cold);
  }

  @Override
  public void fetchManifests() throws IOException {
    List<String> entries = entries(root);
    for (String entry : entries) {
      String name = entry.replace("/", "");
      if (entry.endsWith("/")
          && !name.matches("\\.{0,2}")
          && !name.endsWith(INCOMPLETE)
          && !entries.contains(name + INCOMPLETE)
          && !cold.contains(name)) {
        Path backup = root.resolve(name);
        fetch(backup.resolve(BackupFiles.MANIFEST));
        if (!BackupFiles.exist(backup) && !cold.contains(name)) {
          // The folder has no manifest. Try another file of a backup, to distinguish a backup that
          // has lost its manifest from an unrelated folder.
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

  /**
   * Uploads an object without overwriting. Returns false if the object exists with different
   * content, or if another process is writing it.
   */
  private boolean upload(String key, RequestBody body) {
    return ask(
        key,
        () -> {
          String md5;
          try (InputStream in = body.contentStreamProvider().newStream()) {
            md5 = Md5Utils.md5AsBase64(in);
          }
          // The SDK retries uploads, and an earlier attempt may have stored the object although its
          // response was lost. So after a conflict or an error, check whether the stored object has
          // this content.
          try {
            return put(key, body, md5) || md5.equals(storedMd5(key));
          } catch (SdkException e) {
            try {
              if (md5.equals(storedMd5(key))) {
                return true;
              }
            } catch (SdkException | IOException second) {
              e.addSuppressed(second);
            }
            throw e;
          }
        });
  }

  private boolean put(String key, RequestBody body, String md5) {
    if (singleWriter && exists(key)) {
      return false;
    }
    try {
      return s3.putObject(
              one ->
                  one.bucket(bucket)
                      .key(key)
                      .ifNoneMatch(singleWriter ? null : "*")
                      .contentMD5(md5),
              body)
          != null;
    } catch (S3Exception e) {
      if (e.statusCode() == 412 || e.statusCode() == 409) {
        return false;
      }
      throw BucketErrors.isNotImplemented(e) && !singleWriter
          ? unconditional(BucketErrors.describe(address(key), e))
          : e;
    }
  }

  private boolean exists(String key) {
    try {
      return s3.headObject(one -> one.bucket(bucket).key(key)) != null;
    } catch (S3Exception e) {
      if (e.statusCode() >= 500 || e.isThrottlingException()) {
        throw e;
      }
      // Treat the object as missing. If the HEAD request has failed for another reason, the upload
      // that follows fails too. That gives a better error, because the response to an upload states
      // the reason, and the response to a HEAD request does not.
      return false;
    }
  }

  /**
   * Returns the MD5 of a stored object, or null if the object is missing. It downloads the object,
   * because the ETag is not the MD5 if the server encrypts objects.
   */
  private @Nullable String storedMd5(String key) throws IOException {
    try (InputStream in = s3.getObject(one -> one.bucket(bucket).key(key))) {
      return Md5Utils.md5AsBase64(in);
    } catch (NoSuchKeyException _) {
      return null;
    }
  }

  /**
   * Creates a marker object, and returns false if it already exists. The content is random, so that
   * {@link #upload} can distinguish this marker from a marker of another process.
   */
  private boolean mark(String key) {
    return upload(key, RequestBody.fromString(UUID.randomUUID().toString()));
  }

  @Override
  public void requireWritable() {
    String probe = prefix + UUID.randomUUID() + INCOMPLETE;
    var _ = mark(probe);
    boolean overwrites = !singleWriter && mark(probe);
    delete(List.of(probe));
    if (overwrites) {
      throw unconditional("the server ignores If-None-Match");
    }
  }

  private ToyctlException unconditional(String evidence) {
    return failed(
        evidence
            + "; without conditional writes, one continuous backup could overwrite the files of"
            + " another. If you run only one, add "
            + BucketAccess.SINGLE_WRITER
            + "=true to the credentials",
        null);
  }

  @Override
  public void publish(Path backup, Map<String, Path> known) throws IOException {
    String marker = key(backup) + INCOMPLETE;
    if (!list(backup).isEmpty() || !mark(marker)) {
      throw failed("another process has taken the name of the new backup; try again", null);
    }
    deleteAbandoned(marker);
    List<String> names = new ArrayList<>(new FolderTarget(root).list(backup));
    // Upload the manifest last. If somebody copies the unfinished backup without its marker object,
    // the copy then lacks the manifest, and is not mistaken for a complete backup.
    names.sort(Comparator.comparing(BackupFiles.MANIFEST::equals));
    for (String name : names) {
      Path file = backup.resolve(name);
      Path same = known.get(name);
      if (same != null) {
        var _ =
            ask(
                key(file),
                () ->
                    s3.copyObject(copy ->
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
    Instant now =
        ask(
            ownMarker,
            () -> s3.headObject(one -> one.bucket(bucket).key(ownMarker)).lastModified());
    for (S3Object object :
        ask(
            prefix,
            () ->
                s3
                    .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(prefix).delimiter("/"))
                    .contents()
                    .stream()
                    .toList())) {
      String name = object.key().substring(prefix.length());
      if (BackupTarget.isIncomplete(name) && object.lastModified().plus(ABANDONED).isBefore(now)) {
        deleteMarked(prefix + name.replace(INCOMPLETE, ""));
      }
    }
  }

  @Override
  public void withdraw(Path backup) {
    var _ = mark(key(backup) + INCOMPLETE);
    deleteMarked(key(backup));
  }

  private void deleteMarked(String backup) {
    ask(
            backup,
            () ->
                s3
                    .listObjectsV2Paginator(all -> all.bucket(bucket).prefix(backup + "/"))
                    .contents()
                    .stream()
                    .map(S3Object::key)
                    .gather(Gatherers.windowFixed(1_000))
                    .toList())
        .forEach(this::delete);
    delete(List.of(backup + INCOMPLETE));
  }

  private void delete(List<String> keys) {
    List<ObjectIdentifier> objects =
        keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList();
    List<S3Error> errors =
        ask(
            keys.getFirst(),
            () -> {
              try {
                return s3.deleteObjects(
                        all -> all.bucket(bucket).delete(list -> list.objects(objects)))
                    .errors();
              } catch (S3Exception e) {
                if (!BucketErrors.isNotImplemented(e)) {
                  throw e;
                }
                deleteSingly(keys);
                return List.of();
              }
            });
    if (!errors.isEmpty()) {
      S3Error first = errors.getFirst();
      throw failed(
          address(first.key())
              + " cannot be deleted: "
              + first.code()
              + (first.message() == null ? "" : ": " + first.message()),
          null);
    }
  }

  /**
   * Deletes the objects with one request each, for servers that cannot delete several objects in
   * one request.
   */
  private void deleteSingly(List<String> keys) {
    var _ =
        keys.stream()
            .gather(
                Gatherers.mapConcurrent(
                    PARALLEL_DELETES,
                    key -> ask(key, () -> s3.deleteObject(one -> one.bucket(bucket).key(key)))))
            .toList();
  }

  private interface Call<T> {
    T run() throws IOException;
  }

  private <T> T ask(String key, Call<T> call) {
    try {
      return call.run();
    } catch (SdkException | UncheckedIOException | IOException e) {
      throw failed(BucketErrors.describe(address(key), e), e);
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
