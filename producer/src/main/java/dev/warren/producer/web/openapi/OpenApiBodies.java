package dev.warren.producer.web.openapi;

import dev.warren.producer.web.JsonBody;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.RequestBody;
import org.springdoc.core.customizers.GlobalOperationComponentsCustomizer;
import org.springframework.web.method.HandlerMethod;

/** Adds each {@link JsonBody} to the API's document. */
final class OpenApiBodies implements GlobalOperationComponentsCustomizer {

  @Override
  public Operation customize(Operation operation, Components components, HandlerMethod handler) {
    JsonBody body = handler.getMethodAnnotation(JsonBody.class);
    if (body == null) {
      return operation;
    }
    Schema<?> schema =
        body.value() == Object.class
            ? OpenApiSchemas.any()
            : AnnotationsUtils.resolveSchemaFromType(body.value(), components, null, true);
    return operation.requestBody(
        new RequestBody()
            .description(body.description().isEmpty() ? null : body.description())
            .required(body.required() ? true : null)
            .content(
                new Content().addMediaType("application/json", new MediaType().schema(schema))));
  }

  @Override
  public Operation customize(Operation operation, HandlerMethod handler) {
    return operation;
  }
}
