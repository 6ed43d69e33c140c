package toystore.lab.missing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import toystore.lab.missing.ChangedFile.Method;
import toystore.lab.missing.ChangedFile.Result;

class ChangedFileTest {
  @TempDir private Path directory = Path.of("");

  /** A class with one method that the tests change, and one that they do not change. */
  public static final class Doubling implements LongUnaryOperator {
    @Override
    public long applyAsLong(long number) {
      return 2 * number;
    }

    @Override
    public String toString() {
      return "doubling";
    }
  }

  /** Loads classes from the directory of the changed files. */
  private final class ChangedClasses extends ClassLoader {
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      Path file = directory.resolve(name.replace('.', '/') + ".class");
      if (!Files.exists(file)) {
        return super.loadClass(name, resolve);
      }
      try {
        byte[] content = Files.readAllBytes(file);
        return defineClass(name, content, 0, content.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }

  @Test
  @DisplayName("A changed method works until it is disabled, and other methods are unchanged")
  void changesOnlyTheGivenMethod() throws Exception {
    new Method(Doubling.class.getName(), "applyAsLong", Result.FIRST_PARAMETER).writeTo(directory);

    LongUnaryOperator changed = loadChanged();

    assertThat(changed.applyAsLong(21)).isEqualTo(42);
    ChangedFile.disableMethodsIn(directory);
    assertThat(changed.applyAsLong(21)).isEqualTo(21);
    assertThat(changed).hasToString("doubling");
  }

  @Test
  @DisplayName("A second change of a class keeps the first one")
  void keepsEarlierChange() throws Exception {
    new Method(Doubling.class.getName(), "applyAsLong", Result.FIRST_PARAMETER).writeTo(directory);
    new Method(Doubling.class.getName(), "toString", Result.NULL).writeTo(directory);
    ChangedFile.disableMethodsIn(directory);

    LongUnaryOperator changed = loadChanged();

    assertThat(changed.applyAsLong(21)).isEqualTo(21);
    assertThat(changed.toString()).isNull();
  }

  private LongUnaryOperator loadChanged() throws ReflectiveOperationException {
    return (LongUnaryOperator)
        new ChangedClasses()
            .loadClass(Doubling.class.getName())
            .getDeclaredConstructor()
            .newInstance();
  }

  @Test
  @DisplayName("A change of a method that no longer exists fails and names it")
  void refusesToChangeWhatDoesNotExist() {
    Method method = new Method(Doubling.class.getName(), "halve", Result.NOTHING);

    assertThatThrownBy(() -> method.writeTo(directory)).hasMessageContaining("halve");
    assertThat(directory).isEmptyDirectory();
  }
}
