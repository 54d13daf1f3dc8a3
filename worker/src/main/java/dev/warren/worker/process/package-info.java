/**
 * Runs tasks in children, which are separate JVMs. A task that hangs, crashes or fills its JVM does
 * not affect the worker. {@link dev.warren.worker.process.ProcessExecutor} and the pool behind it
 * are the worker's side, and {@link dev.warren.worker.process.ChildMain} is the child's side. This
 * package does not depend on the broker.
 *
 * <h2>Why it is built this way</h2>
 *
 * <ul>
 *   <li>A child uses the wire format ({@code TaskFrames}): a task that fits a message fits a child.
 *       Integers, strings and byte arrays travel as they are ({@code PackedValues}), and all else
 *       as JSON.
 *   <li>A child writes the results of a chunk to memory that it shares with its worker ({@code
 *       ChunkLog}). So they outlast the child, at no system call for an item.
 *   <li>A child puts items on credit ({@code SharedCredits}). The parent reserves places of the
 *       bound for it, so a {@code put} needs no answer.
 *   <li>A child gets one task or chunk at a time. So its slot checks cancellation and limits just
 *       before each task, and knows which task has killed a child.
 *   <li>The socket between worker and child never blocks. An interrupt closes a {@code java.nio}
 *       channel in which a thread waits, and tasks are interrupted at their soft limits. So threads
 *       wait in selectors. The threads of tasks and slots read and write themselves, because a
 *       hand-off to another thread costs more than a round trip.
 *   <li>A shell watches over each child ({@code ChildLauncher}). It runs in the child's process
 *       group and reads an input that only the worker can write to. When that input ends, the shell
 *       kills the group. The kernel's signal at a parent's death would reach only the child, and
 *       not the processes that its tasks have started.
 *   <li>An application's runners do not run in a child. The child starts serving during the
 *       application's start, just before the runners would run. Warren does not remove their bean
 *       definitions, because a runner may also have tasks.
 * </ul>
 */
@NullMarked
package dev.warren.worker.process;

import org.jspecify.annotations.NullMarked;
