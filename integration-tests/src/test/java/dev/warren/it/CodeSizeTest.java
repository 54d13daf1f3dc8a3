package dev.warren.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.warren.it.kit.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/** Parameter lists stay short enough to be read at a glance, and no two files share a name. */
class CodeSizeTest {

  private static final int PARAMETERS = 8;

  /** Longer parameter lists: records that mirror a message or a row. Settings are exempt. */
  private static final Map<String, Integer> PARAMETER_LISTS =
      Map.ofEntries(
          Map.entry("GroupView", 13),
          Map.entry("DeadLetterView", 14),
          Map.entry("FollowUp", 12),
          Map.entry("LimitBody", 10),
          Map.entry("OptionsBody", 18),
          Map.entry("ReplyMessage", 9),
          Map.entry("ReplyMessage#new", 9),
          Map.entry("Step", 17),
          Map.entry("StepRecord", 11),
          Map.entry("StepFormat.Request", 9),
          Map.entry("StepRequest.RunClaim", 10),
          Map.entry("StoredTask", 18),
          Map.entry("TaskGroup", 11),
          Map.entry("TaskMessage", 21),
          Map.entry("TaskMessage#new", 21),
          Map.entry("TaskOptions", 12),
          Map.entry("TaskOptions#new", 12),
          Map.entry("TaskUpdate", 10),
          Map.entry("TaskView", 17),
          Map.entry("TaskView.OptionsView", 9));

  private final Map<String, Integer> parameters = new TreeMap<>();

  @Test
  void noParameterListIsLongerThanWhatIsListed() throws IOException {
    measure();

    assertThatOnly(PARAMETER_LISTS, parameters, "parameters");
  }

  @Test
  void aFileNameMeansOneThing() throws IOException {
    assertThat(sources())
        .extracting(CodeSizeTest::name)
        .filteredOn(name -> !name.equals("package-info"))
        .filteredOn(name -> !name.equals("HostName")) // the deprecated one stands for the other
        .filteredOn(name -> !name.equals("TaskStatus")) // of a stored task, and of a reply
        .filteredOn( // what an application asks for, and what the engine does for it
            name -> !Set.of("Limit", "Limits", "Schedules", "TaskQuery").contains(name))
        .doesNotHaveDuplicates();
  }

  private static void assertThatOnly(
      Map<String, Integer> exceptions, Map<String, Integer> found, String what) {
    assertThat(exceptions.keySet()).as("exceptions that are not needed").isSubsetOf(found.keySet());
    found.entrySet().removeIf(one -> one.getValue() <= exceptions.getOrDefault(one.getKey(), 0));
    assertThat(found).as("too many " + what).isEmpty();
  }

  private void measure() throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  null,
                  manager,
                  null,
                  List.of("-proc:none"),
                  null,
                  manager.getJavaFileObjects(sources()));
      for (CompilationUnitTree unit : task.parse()) {
        new Measuring().scan(unit, null);
      }
    }
  }

  private Path[] sources() throws IOException {
    try (Stream<Path> all =
        Stream.of("common", "worker", "jdbc", "engine", "testkit", "producer", "cli")
            .map(module -> ProjectFiles.module(module + "/src/main/java"))
            .flatMap(CodeSizeTest::walk)) {
      return all.filter(file -> file.toString().endsWith(".java")).toArray(Path[]::new);
    }
  }

  private static Stream<Path> walk(Path folder) {
    try {
      return Files.walk(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(Path source) {
    return source.getFileName().toString().replace(".java", "");
  }

  private static void note(Map<String, Integer> found, String name, int size, int most) {
    if (size > most) {
      found.merge(name, size, Math::max);
    }
  }

  /** Notes the long parameter lists of a file. */
  private final class Measuring extends TreeScanner<Void, Void> {
    private String type = "";

    @Override
    public Void visitClass(ClassTree node, Void unused) {
      String outer = type;
      type = outer.isEmpty() ? node.getSimpleName().toString() : outer + "." + node.getSimpleName();
      if (node.getKind() == Tree.Kind.RECORD && !isSettings()) {
        long components =
            node.getMembers().stream()
                .filter(member -> member instanceof VariableTree)
                .map(member -> (VariableTree) member)
                .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC))
                .count();
        note(parameters, type, (int) components, PARAMETERS);
      }
      super.visitClass(node, unused);
      type = outer;
      return null;
    }

    @Override
    public Void visitMethod(MethodTree node, Void unused) {
      String name = type + "#" + node.getName().toString().replace("<init>", "new");
      if (!isSettings()) {
        note(parameters, name, node.getParameters().size(), PARAMETERS);
      }
      return super.visitMethod(node, unused);
    }

    private boolean isSettings() {
      return type.endsWith("Properties") || type.endsWith("Settings");
    }
  }
}
