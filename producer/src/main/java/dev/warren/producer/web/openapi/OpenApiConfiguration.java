package dev.warren.producer.web.openapi;

import dev.warren.WarrenSettings;
import dev.warren.engine.Standalone;
import dev.warren.producer.security.SessionFilter;
import dev.warren.producer.web.QueryParam;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.ParameterCustomizer;
import org.springdoc.core.customizers.ServerBaseUrlCustomizer;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import tools.jackson.databind.JsonNode;

/**
 * The API's document, {@code /api/v1/openapi}. It is generated from the controllers and their
 * annotations. {@link OpenApiOperations} adds names and scopes, {@link OpenApiProblems} the
 * problems, {@link OpenApiSchemas} the schemas that annotations cannot express, and {@link
 * OpenApiDescriptions} the prose.
 */
@Standalone
@Configuration(proxyBeanMethods = false)
@Import(OpenApiBodies.class)
class OpenApiConfiguration {

  private static final String BEARER = "bearer";
  private static final String HEADER = "apiKey";
  private static final String COOKIE = "session";

  /** The names of the ways to authenticate; one is enough. */
  static final List<String> SCHEMES = List.of(BEARER, HEADER, COOKIE);

  @Bean
  OpenAPI document() {
    String version = OpenApiConfiguration.class.getPackage().getImplementationVersion();
    return new OpenAPI()
        .info(new Info().title("Warren").version(Objects.requireNonNullElse(version, "unknown")))
        .components(
            new Components()
                .addSecuritySchemes(
                    BEARER,
                    new SecurityScheme()
                        .type(SecurityScheme.Type.HTTP)
                        .scheme("bearer")
                        .description("an API key (wrn_...), or an OAuth2 token"))
                .addSecuritySchemes(
                    HEADER,
                    new SecurityScheme()
                        .type(SecurityScheme.Type.APIKEY)
                        .in(SecurityScheme.In.HEADER)
                        .name("X-API-Key")
                        .description("an API key (wrn_...)"))
                .addSecuritySchemes(
                    COOKIE,
                    new SecurityScheme()
                        .type(SecurityScheme.Type.APIKEY)
                        .in(SecurityScheme.In.COOKIE)
                        .name(SessionFilter.COOKIE)
                        .description("the console's session; changes also need Origin")));
  }

  /**
   * The path prefix under which the document was requested, also behind a proxy. It has no host.
   */
  @Bean
  ServerBaseUrlCustomizer server() {
    return (url, request) -> {
      String path = URI.create(url).getPath();
      return path.isEmpty() ? "/" : path;
    };
  }

  /** Swagger would describe a node of Jackson 3 and a duration as beans. */
  @Bean
  ModelConverter plainTypes() {
    Map<Class<?>, Class<?>> plain =
        Map.of(JsonNode.class, Object.class, Duration.class, String.class);
    return (type, context, chain) -> {
      Class<?> other = plain.get(Json31.mapper().constructType(type.getType()).getRawClass());
      return chain.next().resolve(other == null ? type : type.type(other), context, chain);
    };
  }

  @Bean
  ParameterCustomizer queryDescriptions() {
    return (parameter, declared) -> {
      QueryParam query = declared.getParameterAnnotation(QueryParam.class);
      return query == null ? parameter : parameter.description(query.value());
    };
  }

  @Bean
  OpenApiCustomizer operations(
      WarrenSettings settings,
      @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mappings) {
    return document -> {
      OpenApiViews.complete(document.getComponents(), OpenApiViews.of(mappings));
      OpenApiSchemas.addTo(document.getComponents(), settings);
      OpenApiDescriptions.addTo(document);
      document
          .getPaths()
          .forEach((path, item) ->
              item.readOperationsMap()
                  .forEach((method, operation) -> {
                    OpenApiOperations.describe(method, path, operation);
                    OpenApiProblems.describe(method, path, operation);
                  }));
    };
  }
}
