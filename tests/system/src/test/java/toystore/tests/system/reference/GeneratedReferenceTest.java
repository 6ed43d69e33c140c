package toystore.tests.system.reference;

import static toystore.tests.system.reference.GeneratedPage.assertCurrent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Compares the generated pages of the reference with their sources. With {@code -Dreference.renew},
 * this test writes the pages instead.
 */
class GeneratedReferenceTest {
  private static final Path HOME = Path.of(System.getProperty("toyctl.home"));

  @Test
  @DisplayName("The page of commands agrees with the help of toyctl")
  void commandsAreCurrent() throws IOException {
    assertCurrent("commands", CommandsReference.of(CommandSurface.commands()));
  }

  @Test
  @DisplayName("The page of settings agrees with the file of defaults")
  void settingsAreCurrent() throws IOException {
    assertCurrent("settings", SettingsReference.of(read("config/toystore.yaml")));
  }

  @Test
  @DisplayName("The page of routes agrees with openapi.yaml, and each route has an example")
  void routesAreCurrent() throws IOException {
    String api = read("services/frontend/src/main/resources/toystore/frontend/openapi.yaml");
    String examples =
        read("tests/system/src/test/resources/toystore/tests/system/route-examples.txt");

    assertCurrent("routes", RoutesReference.of(new YAMLMapper().readTree(api), examples));
  }

  private static String read(String file) throws IOException {
    return Files.readString(HOME.resolve(file));
  }
}
