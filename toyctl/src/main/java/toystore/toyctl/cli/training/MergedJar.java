package toystore.toyctl.cli.training;

import toystore.db.log.files.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Merges the jars of the distribution into one jar, for processes that start from an AOT cache.
 * Such a process reads hardly any class from a jar. But its first search for a service opens every
 * jar of the class path, and parses every manifest (decision 23).
 *
 * <p>A class loader finds the same classes, resources and services in the merged jar as in the
 * single jars. The merged jar has no manifest.
 */
final class MergedJar {
  /**
   * The modification time of each merged jar. A JVM accepts an AOT cache only if the jar has the
   * same time as during the training, so {@code bin/toyctl} restores this time in a copy.
   */
  private static final FileTime FILE_TIME = FileTime.from(1_000_000_000, TimeUnit.SECONDS);

  /** The same jars result in the same bytes, so the caches of other engines stay valid. */
  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  /** Selects the classes of a multi-release jar. Each JDK that can run the store accepts them. */
  private static final Runtime.Version OLDEST_JAVA = Runtime.Version.parse("25");

  private MergedJar() {}

  /**
   * Creates or replaces the merged jar. Processes that already use it continue to use the old file.
   *
   * @param directory contains the jars. If several jars contain a name, the first jar in
   *     alphabetical order wins
   */
  static void create(Path directory, Path merged) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (Path jar : jarsIn(directory)) {
      read(jar, files);
    }
    Path written = merged.resolveSibling(merged.getFileName() + ".new");
    try {
      write(files, written);
      Files.setLastModifiedTime(written, FILE_TIME);
      DurableFiles.syncDirectory(written);
      Files.move(written, merged, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(written);
    }
  }

  private static List<Path> jarsIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  private static void read(Path jar, Map<String, byte[]> files) throws IOException {
    try (JarFile library = new JarFile(jar.toFile(), false, ZipFile.OPEN_READ, OLDEST_JAVA);
        OldClassFiles oldClasses = new OldClassFiles(jar)) {
      for (JarEntry entry : library.versionedStream().toList()) {
        String name = entry.getName();
        if (describesItsJar(name)) {
          continue;
        }
        byte[] content;
        try (InputStream in = library.getInputStream(entry)) {
          content = in.readAllBytes();
        }
        if (isList(entry)) {
          files.merge(name, content, MergedJar::joinLines);
        } else {
          files.putIfAbsent(name, name.endsWith(".class") ? oldClasses.convert(content) : content);
        }
      }
    }
  }

  private static boolean describesItsJar(String name) {
    return name.equals(JarFile.MANIFEST_NAME) || name.equals("module-info.class");
  }

  /** Whether libraries read the files with this name from all jars, and not only the first one. */
  private static boolean isList(JarEntry entry) {
    String name = entry.getName();
    return !entry.isDirectory()
        && (name.startsWith("META-INF/services/") || name.equals("META-INF/helidon/manifest"));
  }

  private static byte[] joinLines(byte[] first, byte[] second) {
    ByteArrayOutputStream joined = new ByteArrayOutputStream();
    joined.writeBytes(first);
    joined.write('\n');
    joined.writeBytes(second);
    return joined.toByteArray();
  }

  /** Stores the files without compression, which is faster to write and to read. */
  private static void write(Map<String, byte[]> files, Path jar) throws IOException {
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
      out.setMethod(ZipOutputStream.STORED);
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        byte[] content = file.getValue();
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(ENTRY_TIME);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        out.putNextEntry(entry);
        out.write(content);
      }
    }
  }
}
