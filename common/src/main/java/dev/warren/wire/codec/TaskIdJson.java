package dev.warren.wire.codec;

import dev.warren.TaskId;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Writes a {@link TaskId} as its text, and reads it with the result type that is declared. */
final class TaskIdJson extends ValueDeserializer<TaskId<?>> {
  private final JavaType result;

  private TaskIdJson(JavaType result) {
    this.result = result;
  }

  static SimpleModule module() {
    SimpleModule module =
        new SimpleModule("warren-task-ids")
            .addSerializer(TaskId.class, ToStringSerializer.instance);
    module.setDeserializers(
        new SimpleDeserializers() {
          private static final long serialVersionUID = 1L;

          @Override
          public @Nullable ValueDeserializer<?> findBeanDeserializer(
              JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
            return type.hasRawClass(TaskId.class)
                ? new TaskIdJson(type.containedTypeOrUnknown(0))
                : null;
          }
        });
    return module;
  }

  @Override
  public TaskId<?> deserialize(JsonParser parser, DeserializationContext context) {
    try {
      return TaskId.of(String.valueOf(parser.getValueAsString()), result);
    } catch (IllegalArgumentException e) {
      return context.reportInputMismatch(TaskId.class, "the id of a task is a UUID");
    }
  }
}
