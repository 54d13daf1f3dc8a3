package dev.warren.engine.schedule;

import dev.warren.engine.accept.NewTask;
import tools.jackson.databind.node.ObjectNode;

/**
 * The definition of a schedule.
 *
 * @param id unique in the database
 * @param fields all fields of the definition in their normal form, with their defaults
 * @param ticks when it has ticks
 * @param policy what becomes of a tick
 * @param call the task of a tick, before the placeholders in its arguments are replaced
 */
public record ScheduleDefinition(
    String id, ObjectNode fields, Ticks ticks, SchedulePolicy policy, NewTask call) {

  /** Returns the definition as a Java program has put it, if one has. */
  ScheduleDefinition fromJavaIf(boolean isFromJava) {
    return isFromJava
        ? new ScheduleDefinition(
            id, fields, ticks, policy, call.withOptions(call.options().fromJava()))
        : this;
  }
}
