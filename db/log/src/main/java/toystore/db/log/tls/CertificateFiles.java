package toystore.db.log.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;

/** The names of the files in a directory with certificates. */
public record CertificateFiles(Path directory) {
  /** The name of the operator certificate that toyctl uses. */
  public static final String OPERATOR = "operator";

  /** The name of the certificate for the monitoring program that toyctl starts. */
  public static final String MONITOR = "monitor";

  private static final String SUFFIX = ".pem";

  /**
   * Returns the file with the certificates of the certificate authorities that every node and
   * operator trusts.
   */
  public Path authority() {
    return directory.resolve("ca" + SUFFIX);
  }

  /**
   * Returns the file with the private key of the certificate authority. Only the command that
   * issues certificates needs this file.
   */
  public Path authorityKey() {
    return directory.resolve("ca-key" + SUFFIX);
  }

  /** Returns the file with the access tokens of clients. */
  public Path tokens() {
    return directory.resolve("tokens");
  }

  /** Returns the file with the private key and the certificate of a node, person or program. */
  public Path of(String name) {
    return directory.resolve(name + SUFFIX);
  }

  /**
   * The names of all nodes, persons and programs that have a certificate in this directory, in
   * alphabetical order.
   */
  public List<String> names() throws IOException {
    List<Path> authorities = List.of(authority(), authorityKey());
    try (var files = Files.list(directory)) {
      return files
          .filter(file -> !authorities.contains(file))
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(SUFFIX) && !file.startsWith("."))
          .map(file -> file.substring(0, file.length() - SUFFIX.length()))
          .sorted()
          .toList();
    }
  }

  /** The times at which the files were last changed. */
  static List<FileTime> changeTimes(Path... files) throws IOException {
    List<FileTime> times = new ArrayList<>();
    for (Path file : files) {
      times.add(Files.getLastModifiedTime(file));
    }
    return times;
  }
}
