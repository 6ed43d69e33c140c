package toystore.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The file with the access tokens of a store. Each line contains the name, the role, the day of
 * creation and the hash of one token. The file contains no secret.
 */
public record TokenFile(Path path) {
  private static final int FIELDS = 4;

  /**
   * Reads all tokens. A file that does not exist contains none.
   *
   * @throws IOException if the file is unreadable or invalid; the message names the file
   */
  public List<AccessToken> read() throws IOException {
    List<AccessToken> tokens = new ArrayList<>();
    List<String> lines;
    try {
      lines = Files.readAllLines(path, UTF_8);
    } catch (NoSuchFileException _) {
      return tokens;
    }
    for (String line : lines) {
      String[] fields = line.split(" ", -1);
      TokenRole role = fields.length == FIELDS ? role(fields[1]) : null;
      if (role == null) {
        throw new IOException(path + ": line " + (tokens.size() + 1) + " is not a valid token");
      }
      tokens.add(new AccessToken(fields[0], role, fields[2], fields[3]));
    }
    return tokens;
  }

  private static @Nullable TokenRole role(String word) {
    for (TokenRole role : TokenRole.values()) {
      if (role.word().equals(word)) {
        return role;
      }
    }
    return null;
  }

  /**
   * Adds a token.
   *
   * @param created the current day, as {@code YYYY-MM-DD}
   * @return the secret, which nobody can find out later, or null if a token has this name already
   */
  public @Nullable String add(String name, TokenRole role, String created) throws IOException {
    try (ChangeLock _ = lock()) {
      List<AccessToken> tokens = read();
      if (tokens.stream().anyMatch(token -> token.name().equals(name))) {
        return null;
      }
      String secret = AccessToken.newSecret();
      tokens.add(new AccessToken(name, role, created, AccessToken.hash(secret)));
      write(tokens);
      return secret;
    }
  }

  /** Removes the token with this name. Returns false if there is none. */
  public boolean remove(String name) throws IOException {
    try (ChangeLock _ = lock()) {
      List<AccessToken> tokens = read();
      boolean removed = tokens.removeIf(token -> token.name().equals(name));
      if (removed) {
        write(tokens);
      }
      return removed;
    }
  }

  private ChangeLock lock() throws IOException {
    return ChangeLock.of(Objects.requireNonNull(path.toAbsolutePath().getParent()));
  }

  private void write(List<AccessToken> tokens) throws IOException {
    StringBuilder text = new StringBuilder();
    for (AccessToken token : tokens) {
      text.append(
          String.join(" ", token.name(), token.role().word(), token.created(), token.hash()));
      text.append('\n');
    }
    OwnerOnlyFile.replace(
        path, text.toString().getBytes(UTF_8), OwnerOnlyFile.Reader.DIRECTORY_OWNER);
  }
}
