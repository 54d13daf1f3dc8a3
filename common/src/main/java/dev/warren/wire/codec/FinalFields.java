package dev.warren.wire.codec;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * Limits {@code ALLOW_FINAL_FIELDS_AS_MUTATORS} to fields that hold plain data, such as an event's
 * id or list. Any other final field keeps what its constructor gives it: Jackson might fail to read
 * its type, and the task with it.
 */
@NullMarked
final class FinalFields extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1L;

  private static final Pattern SCALARS =
      Pattern.compile(
          "java\\.(lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
              + "|math\\.Big\\w+|net\\.URI|util\\.(UUID|Date|Locale|Currency)"
              + "|time\\.(Instant|Duration|Period|Year|YearMonth|(Local|Offset|Zone)\\w+))");

  private static final Pattern CONTAINERS =
      Pattern.compile("java\\.util\\.(Collection|(Array|Linked)?List|((Linked)?Hash)?(Set|Map))");

  @Override
  public List<BeanPropertyDefinition> updateProperties(
      DeserializationConfig config,
      BeanDescription.Supplier bean,
      List<BeanPropertyDefinition> properties) {
    List<BeanPropertyDefinition> kept = new ArrayList<>(properties);
    kept.removeIf(property ->
        property.getMutator() instanceof AnnotatedField field
            && Modifier.isFinal(field.getModifiers())
            && !property.isExplicitlyIncluded()
            && (isJdk(field.getDeclaringClass())
                || mayBeShared(bean.get())
                || !isData(field.getType(), config, new HashSet<>())));
    return kept;
  }

  /** A factory method may return a constant, which no message must change. */
  private static boolean mayBeShared(BeanDescription bean) {
    return bean.getFactoryMethods().stream().anyMatch(one -> one.hasAnnotation(JsonCreator.class));
  }

  private static boolean isData(JavaType type, DeserializationConfig config, Set<Class<?>> seen) {
    Class<?> raw = type.getRawClass();
    if (isScalar(type)) {
      return true;
    }
    if (raw.isArray() || CONTAINERS.matcher(raw.getName()).matches()) {
      return (type.getKeyType() == null || isScalar(type.getKeyType()))
          && (type.getContentType().isJavaLangObject()
              || isData(type.getContentType(), config, seen));
    }
    if (isJdk(raw) || type.isAbstract() || !hasUsableConstructor(raw)) {
      return false;
    }
    return !seen.add(raw)
        || Stream.<Class<?>>iterate(raw, one -> one != null, Class::getSuperclass)
            .flatMap(one -> Stream.of(one.getDeclaredFields()))
            .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
            .map(field ->
                config
                    .getTypeFactory()
                    .resolveMemberType(field.getGenericType(), type.getBindings()))
            .allMatch(part -> isData(part, config, seen));
  }

  private static boolean isScalar(JavaType type) {
    return type.isPrimitive()
        || type.isEnumType()
        || SCALARS.matcher(type.getRawClass().getName()).matches();
  }

  private static boolean hasUsableConstructor(Class<?> type) {
    return type.isRecord()
        || Stream.of(type.getDeclaredConstructors())
            .anyMatch(
                one -> one.getParameterCount() == 0 || one.isAnnotationPresent(JsonCreator.class));
  }

  private static boolean isJdk(Class<?> type) {
    return type.getName().startsWith("java.");
  }
}
