package dev.warren.producer.web.openapi;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.PathItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.springframework.core.io.ClassPathResource;

/**
 * Adds the prose of {@code openapi.md} to the API's document. A heading such as {@code ## GET
 * /api/v1/tasks} begins an operation's description. The text before the first describes the API.
 */
final class OpenApiDescriptions {

  private OpenApiDescriptions() {}

  static void addTo(OpenAPI document) {
    String[] sections = read().split("(?m)^## ", -1);
    document.getInfo().description(sections[0].strip());
    for (int i = 1; i < sections.length; i++) {
      String[] parts = sections[i].split("\\s+", 3); // method, path, text
      String unknown = "openapi.md describes no operation: " + parts[0] + " " + parts[1];
      PathItem path = Objects.requireNonNull(document.getPaths().get(parts[1]), unknown);
      Objects.requireNonNull(
              path.readOperationsMap().get(PathItem.HttpMethod.valueOf(parts[0])), unknown)
          .description(parts[2].strip());
    }
  }

  private static String read() {
    try {
      return new ClassPathResource("openapi.md", OpenApiDescriptions.class.getClassLoader())
          .getContentAsString(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
