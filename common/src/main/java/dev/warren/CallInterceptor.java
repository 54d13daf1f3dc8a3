package dev.warren;

/**
 * Sees each call before it is sent, direct or stored, on the thread of its caller. In Spring, each
 * bean of this type is one, in the order of {@code @Order}. Else see {@link Warren#intercept}.
 *
 * <p>It sees each step of a chain, and each task of a group or a chord. For a map it sees one call
 * without arguments, whose headers go to all items.
 */
@FunctionalInterface
public interface CallInterceptor {

  /**
   * Returns the call to send, usually with another {@link TaskCall#header}. It must call the same
   * task. An exception reaches the caller, and nothing is sent.
   */
  TaskCall<?> beforeSend(TaskCall<?> call);
}
