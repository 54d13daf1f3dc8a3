package dev.warren.worker.process;

import dev.warren.WarrenException.ConfigurationException;
import dev.warren.concurrent.Threads;
import dev.warren.process.JvmCommand;
import dev.warren.process.ProcessOrders;
import dev.warren.wire.LocalShares;
import dev.warren.worker.chunk.ChunkLog;
import dev.warren.worker.execute.SlotNumber;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts children. Thread-safe.
 *
 * <p>A child inherits only the variables of {@link ChildSettings#child} and no open files, and its
 * standard input is empty. Its socket is in a folder that only this user can open. The folder is
 * deleted with the child; see {@link ChildRunDirectory} for a worker that is killed. If the system
 * has {@code setsid} and {@code setpriv} (util-linux), a child leads its own process group. The
 * whole group is killed with the child, and when this worker dies. On other systems a child ends
 * when its socket closes.
 */
final class ChildLauncher implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ChildLauncher.class);

  private static final String MAIN = "dev.warren.worker.process.ChildMain";

  /**
   * A shell in the child's process group waits for the end of an input that only the worker can
   * write to. When the worker dies or closes the input, the shell kills the group, with all
   * processes that tasks have started in it. The shell ignores other signals to the group.
   *
   * <p>If the worker has died, the shell first deletes the folders that stand before {@code --}. A
   * dying process gives up its memory before it closes its files, but keeps its id until it is
   * reaped.
   */
  private static final String GUARDED =
      """
      exec 3<&0 </dev/null
      (
        trap '' HUP INT TERM
        read nothing <&3
        read pages rest </proc/$PPID/statm
        if [ "$pages" = 0 ] || ! kill -0 $PPID; then
          for folder; do
            [ "$folder" = -- ] && break
            command -p rm -rf -- "$folder"
          done
        fi
        kill -KILL 0
      ) >/dev/null 2>&1 &
      while [ "$1" != -- ]; do shift; done
      shift
      exec "$@" 3<&-
      """;

  /** Three times the defaults, so that a start optimises less code that never runs again. */
  private static final List<String> OPTIMISE_LATER =
      List.of(
          "-XX:Tier4InvocationThreshold=15000",
          "-XX:Tier4MinInvocationThreshold=1800",
          "-XX:Tier4CompileThreshold=45000");

  private static final List<Path> PROGRAMS = List.of(Path.of("/usr/bin"), Path.of("/bin"));

  private final ChildSettings settings;
  private final Supplier<ProcessOrders> orders;
  private final ChildClassPath code;
  private final @Nullable LibraryArchive library;
  private final JvmCommand java;
  private final @Nullable Path setsid = program("setsid");
  private final @Nullable Path setpriv = program("setpriv");
  private final ChildRunDirectory folder;
  private final AtomicInteger number = new AtomicInteger();
  private final Map<Integer, Child> bySlot = new HashMap<>(); // used by the thread that launches
  private @Nullable Frame ordersFrame; // used by the starter's thread

  /**
   * Starts all children, because the kernel treats the death of the starting thread as the death of
   * the parent.
   */
  private final ExecutorService starter =
      Executors.newSingleThreadExecutor(Threads.named("warren-child-starter"));

  /**
   * @param orders the application that a child runs, and its settings
   * @param given the code of the children; null for that of this JVM
   * @throws ConfigurationException if no child can be started here
   */
  ChildLauncher(
      ChildSettings settings, Supplier<ProcessOrders> orders, @Nullable ChildClassPath given) {
    this.settings = settings;
    this.orders = orders;
    List<String> jvmArgs = jvmArgs(settings);
    ChildClassPath own = given == null ? ChildClassPath.of(settings.child().cache()) : given;
    this.library =
        own.archive() == null ? LibraryArchive.of(settings.child(), own.classPath()) : null;
    this.code = library == null ? own : library.code();
    this.java = JvmCommand.of(MAIN, jvmArgs, code.classPath());
    this.folder = new ChildRunDirectory();
  }

  static @Nullable Path program(String name) {
    return PROGRAMS.stream()
        .map(place -> place.resolve(name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElse(null);
  }

  /** The JVM options of a child. The user's options come last and take precedence. */
  static List<String> jvmArgs(ChildSettings settings) {
    List<String> all = new ArrayList<>();
    all.add("-XX:+ExitOnOutOfMemoryError"); // a JVM is not reliable after that
    if (settings.child().jvmArgs().stream().noneMatch(ChildLauncher::choosesCollector)) {
      all.add("-XX:+UseSerialGC"); // one task at a time: a small heap, few threads
    }
    all.addAll(ChildHeap.of(settings.child().jvmArgs()).options(settings.most()));
    // The default is a 64th of the machine's memory, which a start would fill with short-lived
    // objects.
    all.add("-XX:InitialRAMPercentage=0.1");
    all.addAll(OPTIMISE_LATER);
    all.add("-XX:-CreateCoredumpOnCrash");
    all.add("-XX:+DisableAttachMechanism");
    all.add("-XX:-UsePerfData");
    all.addAll(settings.child().jvmArgs());
    return all;
  }

  private static boolean choosesCollector(String argument) {
    return argument.startsWith("-XX:+Use") && argument.endsWith("GC");
  }

  /** Starts a child, which becomes ready later. */
  Child launch() throws IOException {
    int slot = 0;
    while (slot < bySlot.size() && isUsable(bySlot.get(slot))) {
      slot++;
    }
    List<String> options = new ArrayList<>(code.sharing());
    options.add("-D" + SlotNumber.OF_CHILD + "=" + slot);
    options.add("-D" + LocalShares.PROPERTY + "=" + LocalShares.folder());
    Child child = launch(options);
    bySlot.put(slot, child);
    return child;
  }

  private static boolean isUsable(@Nullable Child child) {
    return child != null && !child.isOver() && !child.ready().isCompletedExceptionally();
  }

  /**
   * Creates the class archive from which later children start faster, if there is none. For this, a
   * child starts, becomes ready, and ends. Blocks meanwhile. A failure has no other effect.
   */
  void makeArchive() {
    if (library != null) {
      orderLibraryArchive();
      return;
    }
    Path archive = code.archive();
    if (archive == null || Files.isRegularFile(archive)) {
      return;
    }
    Path fresh = archive.resolveSibling("new-" + ProcessHandle.current().pid());
    @Nullable Child child = null;
    try {
      child = launch(ChildClassPath.making(fresh));
      child.ready().get(settings.child().startTimeout().toMillis(), TimeUnit.MILLISECONDS);
      child.end();
      if (child.awaitOver(settings.child().startTimeout()) && Files.isRegularFile(fresh)) {
        Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE);
        log.debug("children start from an archive of classes from now on: {}", archive);
      }
    } catch (IOException | ExecutionException | TimeoutException e) {
      log.debug("there is no archive of classes", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (child != null) {
        child.kill("it makes no archive");
      }
      Deletion.of(fresh);
    }
  }

  private void orderLibraryArchive() {
    if (library != null && number.get() > 0) {
      library.order();
    }
  }

  private Child launch(List<String> sharing) throws IOException {
    try {
      return starter.submit(() -> start(sharing)).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException io ? io : new IOException(e.getCause());
    }
  }

  private Child start(List<String> sharing) throws IOException {
    Path own =
        ChildRunDirectory.createPrivate(
            folder.path().resolve(String.valueOf(number.incrementAndGet())));
    Path socket = own.resolve("socket");
    ServerSocketChannel door = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      door.bind(UnixDomainSocketAddress.of(socket));
      ByteBuffer shared =
          SharedMemory.create(
              own.resolve(ChildMain.CHUNK_LOG), ChunkLog.sharedBytes(settings.maxMessageBytes()));
      ByteBuffer inbox = SharedMemory.create(own.resolve(ChildMain.INBOX), ChildMain.INBOX_BYTES);
      Process process = process(own, socket, sharing);
      if (setsid == null) {
        process.getOutputStream().close();
      }
      Child child =
          new Child(
              process, door, TaskFrames.mostBytes(settings.maxMessageBytes()), ChunkLog.in(shared));
      child.over().thenRun(() -> Deletion.of(own));
      if (ordersFrame == null) {
        ordersFrame = OrderFrames.frame(java.inherit(orders.get()));
      }
      child.attend(ordersFrame, inbox);
      return child;
    } catch (IOException | RuntimeException e) {
      door.close();
      Deletion.of(own);
      throw e;
    }
  }

  private List<String> prefix() {
    List<String> words = new ArrayList<>();
    if (setsid != null) {
      words.addAll(List.of(setsid.toString(), "sh", "-c", GUARDED, "sh"));
      ChildRunDirectory.ofThisProcess().forEach(one -> words.add(one.toString()));
      if (System.getProperty(LocalShares.PROPERTY) == null) { // else it is another process's
        words.add(LocalShares.folder().toString());
      }
      words.add("--");
    }
    if (setpriv != null) {
      words.addAll(List.of(setpriv.toString(), "--pdeathsig", "KILL"));
    }
    return words;
  }

  private Process process(Path own, Path socket, List<String> sharing) throws IOException {
    List<String> command = prefix();
    List<String> words = java.words(own.resolve("arguments"));
    command.add(words.get(0));
    String temporary = System.getProperty("java.io.tmpdir"); // a task's file outlives its child
    command.add("-Djava.io.tmpdir=" + temporary);
    command.add("-XX:ErrorFile=" + own.resolve("hs_err.log"));
    command.addAll(sharing);
    command.addAll(words.subList(1, words.size()));
    command.add(socket.toString());
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.keySet().retainAll(settings.child().environment());
    environment.put("TMPDIR", System.getenv().getOrDefault("TMPDIR", temporary));
    return builder.start();
  }

  @Override
  public void close() {
    starter.shutdown();
    folder.close();
    orderLibraryArchive();
  }
}
