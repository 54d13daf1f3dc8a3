package dev.warren.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.warren.it.kit.AppJar;
import java.io.IOException;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/** The jar takes single classes from common, whereas the tests of commands see all of them. */
class CliJarTest {
  @Test
  void theJarHasEachClassOfWarrenThatItUses() throws IOException {
    try (JarFile jar = new JarFile(AppJar.CLI.file().toFile())) {
      List<String> used =
          new ClassFileImporter()
                  .withImportOption(location -> location.contains("/dev/warren/"))
                  .importJar(jar)
                  .stream()
                  .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                  .map(Dependency::getTargetClass)
                  .map(type -> type.getBaseComponentType().getName().replace('.', '/') + ".class")
                  .filter(file -> file.startsWith("dev/warren/"))
                  .distinct()
                  .toList();

      assertThat(used).contains("dev/warren/schedule/DurationText.class");
      assertThat(used).filteredOn(file -> jar.getEntry(file) == null).isEmpty();
    }
  }
}
