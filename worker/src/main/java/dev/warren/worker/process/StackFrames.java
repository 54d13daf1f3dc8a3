package dev.warren.worker.process;

import dev.warren.concurrent.Threads;
import dev.warren.worker.Isolation;
import dev.warren.worker.execute.ThreadStack;
import dev.warren.worker.process.Frame.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the stacks of a child as text. Each thread has a line with its state and name, then one
 * line per frame, which begins with a tab.
 */
final class StackFrames {

  private static final int MOST_THREADS = 20;
  private static final int MOST_BYTES = 64 * 1024;

  /** Threads that each child has, whatever its task does. */
  private static final String OWN = "warren-child";

  private StackFrames() {}

  /** The stacks of this process: the task's thread, and then those that it may have started. */
  static Frame ofThisProcess(@Nullable Thread task) {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces().entrySet().stream()
        .filter(one -> task != null && (one.getKey() == task || isBeside(task, one.getKey())))
        .sorted(Comparator.comparing(one -> one.getKey() != task))
        .limit(MOST_THREADS)
        .forEach(one -> append(text, one));
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    return new Frame(Type.STACKS, Arrays.copyOf(bytes, Math.min(MOST_BYTES, bytes.length)));
  }

  /** Whether the application may have started the thread; the JVM's own have other groups. */
  private static boolean isBeside(Thread task, Thread thread) {
    ThreadGroup group = thread.getThreadGroup(); // null once the thread has ended
    return group != null
        && task.getThreadGroup().parentOf(group)
        && !thread.getName().startsWith(OWN)
        && !thread.getName().equals(Threads.SHARED);
  }

  private static void append(StringBuilder text, Map.Entry<Thread, StackTraceElement[]> one) {
    ThreadStack stack = ThreadStack.of(one.getKey(), one.getValue(), Isolation.PROCESS);
    text.append(stack.state()).append(' ').append(oneLine(stack.thread())).append('\n');
    stack.frames().forEach(frame -> text.append('\t').append(oneLine(frame)).append('\n'));
  }

  private static String oneLine(String name) {
    return name.replace('\n', ' ').replace('\r', ' ');
  }

  static List<ThreadStack> stacks(Frame frame) {
    List<ThreadStack> stacks = new ArrayList<>();
    List<String> frames = new ArrayList<>();
    for (String line : new String(frame.content(), StandardCharsets.UTF_8).split("\n")) {
      if (line.startsWith("\t")) {
        frames.add(line.substring(1));
      } else if (line.contains(" ")) {
        frames = new ArrayList<>();
        String[] head = line.split(" ", 2);
        stacks.add(
            new ThreadStack(head[1], Thread.State.valueOf(head[0]), Isolation.PROCESS, frames));
      }
    }
    return stacks;
  }
}
