package dev.warren.producer.web.openapi;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/**
 * Adds to the API's document which members of an answer are always present, and which may be null,
 * as records and Jackson's annotations define it.
 */
final class OpenApiViews {

  private OpenApiViews() {}

  /** The records that the controllers answer with, and the records inside them. */
  static Set<Class<?>> of(RequestMappingHandlerMapping mappings) {
    Set<Class<?>> views = new HashSet<>();
    for (HandlerMethod handler : mappings.getHandlerMethods().values()) {
      collect(ResolvableType.forMethodReturnType(handler.getMethod()), views);
      for (ApiResponse response : handler.getMethod().getAnnotationsByType(ApiResponse.class)) {
        for (Content content : response.content()) {
          collect(ResolvableType.forClass(content.schema().implementation()), views);
        }
      }
    }
    return views;
  }

  private static void collect(ResolvableType type, Set<Class<?>> views) {
    if (!type.toClass().isRecord()) {
      Arrays.stream(type.getGenerics()).forEach(element -> collect(element, views));
    } else if (views.add(type.toClass())) {
      collectMembers(type.toClass(), views);
    }
  }

  private static void collectMembers(Class<?> view, Set<Class<?>> views) {
    for (RecordComponent member : view.getRecordComponents()) {
      if (member.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        collectMembers(member.getType(), views); // an unwrapped record has no schema
      } else {
        collect(ResolvableType.forType(member.getGenericType()), views);
      }
    }
  }

  static void complete(Components components, Set<Class<?>> views) {
    views.forEach(view -> complete(OpenApiSchemas.named(components, view.getSimpleName()), view));
  }

  private static void complete(Schema<?> schema, Class<?> view) {
    for (RecordComponent member : view.getRecordComponents()) {
      if (member.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        complete(schema, member.getType());
      } else if (member.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
        schema.getProperties().remove(member.getName()); // OpenApiSchemas has the real ones
      } else if (!isLeftOutIfNull(member)) {
        String name = name(member);
        schema.addRequiredItem(name);
        if (member.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          orNull(schema, name);
        }
      }
    }
  }

  /** A reference has no room for another type beside it. */
  static void orNull(Schema<?> schema, String name) {
    Schema<?> property = OpenApiSchemas.property(schema, name);
    if (property.getTypes() != null) { // without types, any value is allowed
      property.addType("null");
    } else if (property.get$ref() != null) {
      Schema<?> none = new Schema<>();
      none.addType("null");
      schema.addProperty(name, new Schema<>().addOneOfItem(property).addOneOfItem(none));
    }
  }

  private static String name(RecordComponent member) {
    JsonProperty named = member.getAccessor().getAnnotation(JsonProperty.class);
    return named == null ? member.getName() : named.value();
  }

  private static boolean isLeftOutIfNull(RecordComponent member) {
    return member.getDeclaringRecord().isAnnotationPresent(JsonInclude.class)
        || member.getAccessor().isAnnotationPresent(JsonInclude.class);
  }
}
