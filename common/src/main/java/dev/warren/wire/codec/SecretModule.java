package dev.warren.wire.codec;

import dev.warren.Secret;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.TokenBuffer;

/** Makes Jackson write each {@link Secret} inside its mark; see {@link Secrets}. */
public final class SecretModule extends SimpleModule {

  private static final long serialVersionUID = 1L;
  private static final String UNMARKED = "warren.unmarked";

  public SecretModule() {
    super("warren-secrets");
    addSerializer(Secret.Value.class, new ValueWriter());
    setSerializerModifier(new Properties());
  }

  /** Returns a writer for readers who know no marks. */
  public static ObjectWriter withoutMarks(ObjectWriter writer) {
    return writer.withAttribute(UNMARKED, true);
  }

  /** Returns whether a property is a secret. */
  public static boolean isSecret(BeanPropertyWriter property) {
    return property.getAnnotation(Secret.class) != null;
  }

  private static void writeMark(
      JsonGenerator json, SerializationContext context, Consumer<JsonGenerator> content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator inner = context.createGenerator(bytes)) {
      content.accept(inner);
    }
    Secrets.mark(bytes.toByteArray()).serialize(json, context);
  }

  private static final class ValueWriter extends ValueSerializer<Secret.Value> {
    @Override
    public void serialize(Secret.Value secret, JsonGenerator json, SerializationContext context) {
      if (secret.value() == null || context.getAttribute(UNMARKED) != null) {
        context.writeValue(json, secret.value());
      } else {
        writeMark(json, context, inner -> context.writeValue(inner, secret.value()));
      }
    }
  }

  private static final class Properties extends ValueSerializerModifier {
    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config,
        BeanDescription.Supplier bean,
        List<BeanPropertyWriter> properties) {
      properties.replaceAll(plain -> isSecret(plain) ? new PropertyWriter(plain) : plain);
      return properties;
    }
  }

  /**
   * Lets the plain writer write, so that the other annotations of the property keep their effect.
   */
  private static final class PropertyWriter extends BeanPropertyWriter {
    PropertyWriter(BeanPropertyWriter plain) {
      super(plain);
    }

    private PropertyWriter(BeanPropertyWriter plain, PropertyName name) {
      super(plain, name);
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new PropertyWriter(this, name);
    }

    @Override
    public void serializeAsProperty(Object bean, JsonGenerator json, SerializationContext context)
        throws Exception {
      try (TokenBuffer plain = context.bufferForValueConversion()) {
        plain.writeStartObject();
        super.serializeAsProperty(bean, plain, context);
        plain.writeEndObject();
        try (JsonParser tokens = plain.asParser()) {
          tokens.nextToken();
          while (tokens.nextToken() == JsonToken.PROPERTY_NAME) {
            json.writeName(tokens.currentName());
            copy(tokens, json, context);
          }
        }
      }
    }

    @Override
    public void serializeAsElement(Object bean, JsonGenerator json, SerializationContext context)
        throws Exception {
      try (TokenBuffer plain = context.bufferForValueConversion()) {
        super.serializeAsElement(bean, plain, context);
        try (JsonParser tokens = plain.asParser()) {
          copy(tokens, json, context);
        }
      }
    }

    private static void copy(JsonParser tokens, JsonGenerator json, SerializationContext context) {
      if (tokens.nextToken() == JsonToken.VALUE_NULL || context.getAttribute(UNMARKED) != null) {
        json.copyCurrentStructureExact(tokens);
      } else {
        writeMark(json, context, inner -> inner.copyCurrentStructureExact(tokens));
      }
    }
  }
}
