package toystore.runtime.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import toystore.db.log.files.BoundedInput;
import toystore.db.log.tls.OwnerOnlyFile;

/**
 * The file in which a host keeps access tokens. Each line contains the name, the role, the day of
 * creation and the hash of one token, but never the secret.
 *
 * <p>A new store checks tokens against this file until the leader of the order replicas has copied
 * the file's tokens into its Raft log. From then on, only the tokens in the Raft log are valid.
 *
 * <p>If {@code toyctl} cannot write the creation or revocation of a token to the Raft log, it
 * changes this file instead. That alone has no effect if the tokens were already copied. So toyctl
 * also appends the change to a second file, {@code token-changes}, and the front ends of the host
 * forward the changes in that file to the Raft log. A forwarded revocation revokes every token with
 * the given name, even a token that was created after the revocation was recorded.
 */
public record TokenFile(Path path) {
  private static final int FIELDS = 4;

  /**
   * The creation or revocation of a token, which the front ends of this host forward to the Raft
   * log of the order replicas.
   *
   * @param created the new token, or null if all tokens with the name are revoked
   */
  public record Change(UUID id, String name, @Nullable AccessToken created) {
    private static Change parse(String line) {
      String[] fields = line.split(" ", 2);
      UUID id = UUID.fromString(fields[0]);
      AccessToken created = fields[1].contains(" ") ? token(fields[1]) : null;
      return new Change(id, created == null ? fields[1] : created.name(), created);
    }

    private String text() {
      return id + " " + (created == null ? name : line(created));
    }
  }

  public Path changesPath() {
    return path.resolveSibling("token-changes");
  }

  /**
   * Reads all tokens. Returns an empty list if the file does not exist.
   *
   * @throws IOException if the file is unreadable or invalid; the message names the file
   */
  public List<AccessToken> read() throws IOException {
    return read(path, TokenFile::token);
  }

  /**
   * Reads the recorded changes, oldest first. Treats a missing or invalid file as {@link #read()}
   * does.
   */
  public List<Change> changes() throws IOException {
    return read(changesPath(), Change::parse);
  }

  private static <T> List<T> read(Path file, Function<String, T> parser) throws IOException {
    List<T> items = new ArrayList<>();
    try {
      BoundedInput.NOTE.text(file).lines().forEach(line -> items.add(parser.apply(line)));
    } catch (NoSuchFileException _) {
      return items;
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException(file + ": line " + (items.size() + 1) + " is not a valid token", e);
    }
    return items;
  }

  private static AccessToken token(String line) {
    String[] fields = line.split(" ", -1);
    if (fields.length != FIELDS) {
      throw new IllegalArgumentException(fields.length + " fields");
    }
    return new AccessToken(
        fields[0], TokenRole.valueOf(fields[1].toUpperCase(Locale.ROOT)), fields[2], fields[3]);
  }

  private static String line(AccessToken token) {
    return String.join(" ", token.name(), token.role().word(), token.created(), token.hash());
  }

  /**
   * Creates a token and adds it to the file.
   *
   * @param created the current day, as {@code YYYY-MM-DD}
   * @return the secret, which cannot be recovered later, or null if a token has this name already
   */
  public @Nullable String add(String name, TokenRole role, String created) throws IOException {
    try (ChangeLock _ = lock()) {
      List<AccessToken> tokens = read();
      if (tokens.stream().anyMatch(token -> token.name().equals(name))) {
        return null;
      }
      String secret = AccessToken.newSecret();
      tokens.add(new AccessToken(name, role, created, AccessToken.hash(secret)));
      note(name, tokens.getLast());
      write(path, tokens, TokenFile::line);
      return secret;
    }
  }

  /** Revokes the token with this name. Returns false if there is none. */
  public boolean remove(String name) throws IOException {
    try (ChangeLock _ = lock()) {
      List<AccessToken> tokens = read();
      boolean removed = tokens.removeIf(token -> token.name().equals(name));
      if (removed) {
        note(name, null);
        write(path, tokens, TokenFile::line);
      }
      return removed;
    }
  }

  /**
   * Deletes a token from the token file, and its creation from {@code token-changes}. toyctl calls
   * this when it revokes or replaces the token directly in the Raft log. Otherwise a store that is
   * later created from these two files would accept the token again.
   */
  public void forget(String name) throws IOException {
    try (ChangeLock _ = lock()) {
      List<Change> changes = changes();
      if (changes.removeIf(change -> change.created() != null && change.name().equals(name))) {
        write(changesPath(), changes, Change::text);
      }
      List<AccessToken> tokens = read();
      if (tokens.removeIf(token -> token.name().equals(name))) {
        write(path, tokens, TokenFile::line);
      }
    }
  }

  private void note(String name, @Nullable AccessToken created) throws IOException {
    List<Change> changes = changes();
    changes.add(new Change(UUID.randomUUID(), name, created));
    write(changesPath(), changes, Change::text);
  }

  private ChangeLock lock() throws IOException {
    return ChangeLock.of(Objects.requireNonNull(path.toAbsolutePath().getParent()));
  }

  private static <T> void write(Path file, List<T> items, Function<T, String> line)
      throws IOException {
    String text = items.stream().map(item -> line.apply(item) + "\n").collect(Collectors.joining());
    OwnerOnlyFile.replace(file, text.getBytes(UTF_8), OwnerOnlyFile.Reader.DIRECTORY_OWNER);
  }
}
