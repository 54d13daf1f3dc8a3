package dev.warren.it.released;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documented types and members of the Java API keep their signatures. */
class ReleasedJavaApiTest {

  /** The classes that programs may use. All others are internal. */
  private static final String API =
      ".*/dev/warren/((jdbc|payload|telemetry|test|worker|worker/plain)/)?[^/]+";

  @Test
  void everyDocumentedSignatureIsStillThere() throws IOException {
    Baseline.assertAllKept(
        "java.txt",
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(location -> location.asURI().toString().matches(API))
                .importPackages("dev.warren")
                .stream()
                .map(JavaClass::reflect)
                .filter(type -> Modifier.isPublic(type.getModifiers()))
                .flatMap(ReleasedJavaApiTest::signatures)
                .toList());
  }

  private static Stream<String> signatures(Class<?> type) {
    Stream<String> members =
        Stream.of(
                Arrays.stream(type.getFields()).map(field -> field.getName()),
                Arrays.stream(type.getConstructors())
                    .map(one -> "new " + type.getSimpleName() + parameters(one)),
                Arrays.stream(type.getMethods())
                    .filter(one -> one.getDeclaringClass().getName().startsWith("dev.warren."))
                    .filter(one -> !one.isBridge())
                    .filter(one -> !one.getName().matches("equals|hashCode|toString"))
                    .map(ReleasedJavaApiTest::signature))
            .flatMap(some -> some);
    return Stream.concat(
        Stream.of(type.getName()), members.map(member -> type.getName() + "#" + member));
  }

  private static String signature(Method method) {
    return method.getName() + parameters(method) + ": " + method.getReturnType().getSimpleName();
  }

  private static String parameters(Executable member) {
    return Arrays.stream(member.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
