package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;

/**
 * Enums travel by name. Stored values may have a constant's {@code toString} instead, so that is
 * read as an alias.
 */
@NullMarked
final class EnumNames extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1L;

  @Override
  public String[] findEnumValues(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
    if (needsLabels(type, constants)) {
      for (int i = 0; i < constants.length; i++) {
        names[i] = constants[i].toString();
      }
    }
    return super.findEnumValues(config, type, constants, names);
  }

  /**
   * Returns whether a name could be misread: because it is also another constant's label in a
   * stored value, or because the enum's own creator expects labels.
   */
  private static boolean needsLabels(AnnotatedClass type, Enum<?>[] constants) {
    List<String> names = Stream.of(constants).map(Enum::name).toList();
    return type.getFactoryMethods().stream().anyMatch(one -> one.hasAnnotation(JsonCreator.class))
        || Stream.of(constants)
            .anyMatch(one -> !one.name().equals(one.toString()) && names.contains(one.toString()));
  }

  @Override
  public void findEnumAliases(
      MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[][] aliases) {
    super.findEnumAliases(config, type, constants, aliases);
    Set<String> taken = new HashSet<>();
    for (int i = 0; i < constants.length; i++) {
      String label = constants[i].toString();
      if (label != null && taken.add(label) && !label.equals(constants[i].name())) {
        List<String> all = new ArrayList<>(aliases[i] == null ? List.of() : List.of(aliases[i]));
        all.add(label);
        aliases[i] = all.toArray(String[]::new);
      }
    }
  }
}
