package dev.warren.worker;

/**
 * Where a task runs.
 *
 * <p>Settings below start with {@code warren.worker.}.
 *
 * <h2>Child processes</h2>
 *
 * <p>A child is the worker's own program in another role ({@code warren.worker.role=child}). It has
 * the same class path and module path, JVM options, system properties, time zone and locale. It has
 * the same environment variables, arguments, default properties and profiles, and creates the same
 * beans. These are the exceptions:
 *
 * <ul>
 *   <li>Agents, a debugger, remote JMX, and the JVM's logs, recordings and dumps.
 *   <li>The size of the heap, and its collector.
 *   <li>Work from outside. Web servers do not listen, and message listeners, Quartz and {@code
 *       Scheduled} methods do not start.
 *   <li>Work of the application's start: the {@code main} method, runners, {@code
 *       ApplicationReadyEvent}, SQL init scripts and Hibernate's {@code ddl-auto}. A database in
 *       memory is the child's own, and is initialized. Without {@code spring.datasource.url}, a
 *       child skips only the scripts.
 *   <li>Spring Boot's meters for JVM, process and log. To push those from each child, declare
 *       binders such as {@code JvmMemoryMetrics} as beans.
 *   <li>The variables {@code WARREN_PRODUCER_*} and {@code SPRING_RABBITMQ_*}, and those that only
 *       such settings refer to. The child's Spring still gets the broker's settings. If a task
 *       reads such a variable itself, name it in {@code child.environment}.
 * </ul>
 *
 * <p>The options in {@code child.jvm-args} take precedence. A child connects to the broker only if
 * one of its beans has a client, such as {@code Warren}. It gets its own tasks over a Unix domain
 * socket that only the worker's user can open.
 *
 * <p>The worker starts children when it has tasks for them, reuses them, and replaces those that
 * end. If it cannot start a child, it logs the reason and requeues the tasks for other workers.
 * After five failed attempts it is not ready.
 *
 * <p>The first children after an installation start without an archive of their classes; the worker
 * creates it ten seconds later, in {@code child.cache}. It deletes entries there that were unused
 * for 30 days.
 *
 * <p>Useful {@code child.jvm-args}:
 *
 * <ul>
 *   <li>{@code -XX:TieredStopAtLevel=1}: a faster start and less memory, but slower tasks that
 *       compute.
 *   <li>{@code -Dspring.main.lazy-initialization=true}: a faster start, but only the beans that
 *       tasks inject are created.
 *   <li>{@code -Xmn32m}: less garbage collection with large arguments, for more memory.
 * </ul>
 *
 * <h2>What harmful tasks do</h2>
 *
 * <ul>
 *   <li>An exception, an {@code Error}, a stack overflow or too large a result fails only that
 *       task, in a thread as in a child.
 *   <li>A full heap, {@code Runtime.halt}, {@code System.exit} or a crash ends the child. The
 *       caller gets {@code WorkerLostException} with the exit code after {@code max-lost-attempts}.
 *       In a thread they end the worker, whose other tasks start again elsewhere; {@code
 *       System.exit} lets those finish first.
 *   <li>A full heap ends the JVM only with {@code -XX:+ExitOnOutOfMemoryError}, which children and
 *       Warren's image set. Without it, any code that allocates may fail, also the worker's own.
 *   <li>A child that is stopped counts as lost after {@code child.silence}. The tasks of a stopped
 *       worker go to another after two missed heartbeats.
 *   <li>A worker replaces as many stuck threads as it has slots. With more, it has fewer slots, and
 *       is not ready.
 *   <li>Threads that a task leaves behind stay until their JVM ends. Processes that it leaves in a
 *       child are killed within a second. A worker logs only a part of a child's very large output.
 *   <li>The worker logs a lost child's last output, and a direct task's dead letter has it in
 *       {@code x-warren-output}. That may contain other callers' data, so the caller gets it only
 *       with {@code child.expose-output=true}.
 * </ul>
 */
public enum Isolation {
  /** The worker's default, {@code warren.worker.isolation}. */
  DEFAULT,
  /**
   * In a thread of the worker. This is cheapest, but a thread cannot be killed: a task that ignores
   * its interrupt continues. A task that ends its JVM, or fills its memory, takes down the worker's
   * other tasks.
   */
  THREAD,
  /**
   * In a child process with its own JVM, which runs one task at a time and is reused. A child can
   * be killed without harm to other tasks. A task there shares no memory with concurrent tasks, and
   * uses the child's own beans.
   */
  PROCESS
}
