package toystore.toyctl.cli.training;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class MergedJarTest {
  @TempDir private Path directory = Path.of("");
  @TempDir private Path lib = Path.of("");

  private static int version(ClassLoader classes) throws Exception {
    try (var type = classes.getResourceAsStream("picocli/CommandLine.class")) {
      assertThat(type).isNotNull();
      return ClassFile.of().parse(type.readAllBytes()).majorVersion();
    }
  }

  @Test
  @DisplayName("A converted library works as before, and its classes fit into an AOT cache")
  void convertedLibraryWorks() throws Exception {
    Path library =
        Path.of(CommandLine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path jar = Files.copy(library, lib.resolve("picocli.jar"));

    try (URLClassLoader classes = merged()) {
      assertThat(version(classes)).isEqualTo(ClassFile.JAVA_25_VERSION);
      Class<?> spec = classes.loadClass("picocli.CommandLine$Model$CommandSpec");
      Object created = spec.getMethod("create").invoke(null);
      Object command =
          classes
              .loadClass("picocli.CommandLine")
              .getConstructor(Object.class)
              .newInstance(created);
      Object parsed =
          command
              .getClass()
              .getMethod("parseArgs", String[].class)
              .invoke(command, (Object) new String[0]);
      assertThat(parsed.getClass().getMethod("errors").invoke(parsed)).isEqualTo(List.of());
      assertThat(command.getClass().getMethod("getUsageMessage").invoke(command).toString())
          .startsWith("Usage:");
    }
    assertThat(jar).hasSameBinaryContentAs(library);
  }

  @Test
  @DisplayName("The merged jar lists the services of all jars, and has the first of other files")
  void servicesAreJoined() throws Exception {
    addJar("b.jar", false, Map.of("META-INF/services/S", "second\n", "same", "b", "only", "b"));
    addJar("a.jar", false, Map.of("META-INF/services/S", "first # no line end", "same", "a"));

    try (URLClassLoader files = merged()) {
      assertThat(text(files, "META-INF/services/S").lines())
          .containsExactly("first # no line end", "second");
      assertThat(text(files, "same")).isEqualTo("a");
      assertThat(text(files, "only")).isEqualTo("b");
      assertThat(files.findResource(JarFile.MANIFEST_NAME)).isNull();
    }
  }

  @Test
  @DisplayName("Of a multi-release jar, the merged jar has the newest files that Java 25 can use")
  void versionIsSelected() throws Exception {
    String versions = "META-INF/versions/";
    addJar("a.jar", true, Map.of("a", "8", versions + "21/a", "21", versions + "26/a", "26"));
    addJar("b.jar", false, Map.of("b", "8", versions + "21/b", "21"));

    try (URLClassLoader files = merged()) {
      assertThat(text(files, "a")).isEqualTo("21");
      assertThat(text(files, "b")).isEqualTo("8");
    }
  }

  @Test
  @DisplayName("The same jars result in the same bytes, with the time that bin/toyctl restores")
  void mergingIsRepeatable() throws Exception {
    addJar("a.jar", false, Map.of("a", "a", "b", "b"));
    Path first = directory.resolve("first.jar");
    Path second = directory.resolve("second.jar");

    MergedJar.create(lib, first);
    MergedJar.create(lib, second);

    assertThat(second).hasSameBinaryContentAs(first);
    assertThat(Files.getLastModifiedTime(second).toInstant().getEpochSecond())
        .isEqualTo(1_000_000_000);
  }

  @Test
  @DisplayName("A damaged jar is refused, and the earlier merged jar stays")
  void damagedJarChangesNothing() throws Exception {
    addJar("a.jar", false, Map.of("a", "a"));
    Path merged = directory.resolve("merged.jar");
    MergedJar.create(lib, merged);
    byte[] earlier = Files.readAllBytes(merged);
    Files.writeString(lib.resolve("b.jar"), "not a jar");

    assertThatThrownBy(() -> MergedJar.create(lib, merged)).isInstanceOf(IOException.class);

    assertThat(merged).hasBinaryContent(earlier);
  }

  private void addJar(String name, boolean multiRelease, Map<String, String> files)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MULTI_RELEASE, String.valueOf(multiRelease));
    try (var out = new JarOutputStream(Files.newOutputStream(lib.resolve(name)), manifest)) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.putNextEntry(new JarEntry(file.getKey()));
        out.write(file.getValue().getBytes(UTF_8));
      }
    }
  }

  private URLClassLoader merged() throws IOException {
    Path jar = directory.resolve("merged.jar");
    MergedJar.create(lib, jar);
    return new URLClassLoader(
        new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
  }

  private static String text(ClassLoader files, String name) throws IOException {
    try (var file = files.getResourceAsStream(name)) {
      assertThat(file).as(name).isNotNull();
      return new String(file.readAllBytes(), UTF_8);
    }
  }
}
