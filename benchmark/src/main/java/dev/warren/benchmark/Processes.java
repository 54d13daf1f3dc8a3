package dev.warren.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some processes with their descendants, as Linux shows them. */
record Processes(List<ProcessHandle> roots) {
  private static final double MICROS_PER_TICK = 10_000;

  /** Returns their processor time, with that of children which have ended. */
  double micros() {
    return all().stream().mapToDouble(one -> micros(Path.of("/proc/" + one.pid()), 4)).sum();
  }

  /** Adds up the first of utime, stime, cutime and cstime. */
  private static double micros(Path process, int fields) {
    String stat = read(process.resolve("stat"));
    return MICROS_PER_TICK
        * Stream.of(stat.substring(stat.lastIndexOf(')') + 1).split(" "))
            .skip(12)
            .limit(fields)
            .mapToDouble(Double::parseDouble)
            .sum();
  }

  /** Returns the processor time of those that still run. Works outside Linux, too. */
  double liveMicros() {
    return all().stream()
        .flatMap(one -> one.info().totalCpuDuration().stream())
        .mapToDouble(time -> time.toNanos() / 1e3)
        .sum();
  }

  double compilerMicros() throws IOException {
    return compilers().stream().mapToDouble(thread -> micros(thread, 2)).sum();
  }

  /** Sets the priority of the JIT compilers, and returns whether this user may do so. */
  boolean reniceCompilers(int nice) throws IOException, InterruptedException {
    List<Path> threads = compilers();
    return threads.isEmpty()
        || run("renice " + nice + " -p", threads.stream().map(Path::getFileName));
  }

  void signal(String name) throws IOException, InterruptedException {
    if (!run("kill -" + name, roots.stream().map(ProcessHandle::pid))) {
      throw new IOException("a process has ended");
    }
  }

  void kill() {
    all().forEach(ProcessHandle::destroyForcibly);
  }

  private List<ProcessHandle> all() {
    return roots.stream().flatMap(one -> Stream.concat(Stream.of(one), one.descendants())).toList();
  }

  private List<Path> compilers() throws IOException {
    List<Path> found = new ArrayList<>();
    for (ProcessHandle one : roots) {
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + one.pid() + "/task"))) {
        threads
            .filter(thread -> read(thread.resolve("comm")).contains("CompilerThre"))
            .forEach(found::add);
      }
    }
    return found;
  }

  private static boolean run(String command, Stream<?> ids)
      throws IOException, InterruptedException {
    String line =
        ids.map(Object::toString)
            .collect(Collectors.joining(" ", command + " ", " >/dev/null 2>&1"));
    return new ProcessBuilder("sh", "-c", line).start().waitFor() == 0;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException ended) {
      return "";
    }
  }
}
