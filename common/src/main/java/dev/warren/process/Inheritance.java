package dev.warren.process;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;

/**
 * The JVM options and system properties that a process inherits from this JVM: all but those listed
 * here. Every kind of child gets them from this class.
 */
final class Inheritance {

  /** Without these prefixes, an input argument is a line of a flags file, or a launcher's hook. */
  private static final Pattern OPTION = Pattern.compile("-(D|X|-|[ed]s?a|enable|disable)");

  /** The beginnings of the options that stay with this JVM. */
  private static final Pattern NOT_INHERITED =
      Pattern.compile(
          String.join(
              "|",
              // Debuggers and remote JMX, whose ports open only once. OPTION leaves out agents.
              "-X(run|debug)",
              // The heap and its collector, which are sized for this JVM's work.
              "-Xm[xsn]",
              "-XX:\\w*(RAM\\w*|HeapSize|NewSize|OldSize)=",
              "-XX:[+-](Use\\w+GC$|AggressiveHeap)",
              // Logs, dumps and class archives, whose files would get several writers.
              "-X(log|share)",
              "-XX:[+-]?(\\w*(FlightRecord|HeapDump|AOT|Archive|ClassList|CRaC)|(Error|Log)File)",
              "-XX:On\\w*Error=",
              // Files of options. The JVM reports what they hold.
              "-XX:(Flags|VMOptionsFile)="));

  /** System properties, as name=value, that stay with this JVM. */
  private static final Pattern PROPERTY_NOT_INHERITED =
      Pattern.compile(
          String.join(
              "|",
              "com\\.sun\\.management\\.",
              // Secrets. A child that needs the broker gets its settings with its orders.
              "(?i:spring[._]rabbitmq|warren[._]producer)[._]",
              "spring\\.application\\.json=",
              // What the launcher sets for each process.
              "(java\\.class\\.path|jdk\\.module\\.main|dev\\.warren\\.(slot|shared|parent|locales))=",
              "warren\\.pool\\."));

  /** System properties that a JVM, its logging or its web server set themselves. */
  private static final Pattern SET_BY_ITSELF =
      Pattern.compile(
          "(java|sun|jdk|os|user|file|path|line|native|stdout|stderr|catalina)\\..*|[A-Z_]+");

  private static final Pattern LOCALE_OPTION =
      Pattern.compile("-Duser\\.(language|script|country|region|variant)");

  private static final String TIME_ZONE = "user.timezone";
  private static final String LOCALES = "dev.warren.locales";

  private Inheritance() {}

  /** Returns the options of this JVM that a process starts with. */
  static List<String> jvmOptions() {
    List<String> all = ofManifest();
    all.addAll(jvmOptions(ManagementFactory.getRuntimeMXBean().getInputArguments()));
    if (System.getProperty(SourceProgram.FILE) != null) {
      all.remove("--add-modules=ALL-DEFAULT"); // the launcher's; a class path has those anyway
    }
    return all;
  }

  static List<String> jvmOptions(List<String> ofParent) {
    return ofParent.stream()
        .filter(option -> OPTION.matcher(option).lookingAt())
        .filter(option -> !NOT_INHERITED.matcher(option).lookingAt())
        .filter(option -> !option.startsWith("-D") || isInherited(option.substring(2)))
        .toList();
  }

  private static boolean isInherited(String property) {
    return !PROPERTY_NOT_INHERITED.matcher(property).lookingAt();
  }

  /** Returns the options in the manifest of {@code java -jar}, which a child's launcher ignores. */
  private static List<String> ofManifest() {
    List<String> options = new ArrayList<>();
    String jar = System.getProperty("java.class.path", "");
    if (jar.isEmpty() || !(System.getProperty("sun.java.command") + " ").startsWith(jar + " ")) {
      return options;
    }
    try (JarFile file = new JarFile(jar)) {
      Manifest manifest = file.getManifest();
      Attributes main = manifest == null ? new Attributes() : manifest.getMainAttributes();
      for (String name : List.of("Add-Opens", "Add-Exports", "Enable-Native-Access")) {
        String values = main.getValue(name);
        for (String value : values == null ? new String[0] : values.strip().split("\\s+")) {
          String target = name.startsWith("Add") ? "=ALL-UNNAMED" : "";
          options.add("--" + name.toLowerCase(Locale.ROOT) + "=" + value + target);
        }
      }
    } catch (IOException e) { // a folder with the name of the main class
      options.clear();
    }
    return options;
  }

  /**
   * Returns the system properties, time zone and locales as the program's code has left them. A
   * child does not run the {@code main} method that may have set them.
   *
   * @param childOptions the child's own options, which take precedence
   */
  static Map<String, String> systemProperties(List<String> childOptions) {
    Map<String, String> all = new HashMap<>();
    for (String name : System.getProperties().stringPropertyNames()) {
      String value = System.getProperty(name, "");
      if (!SET_BY_ITSELF.matcher(name).matches() && isInherited(name + "=" + value)) {
        all.put(name, value);
      }
    }
    all.put(TIME_ZONE, TimeZone.getDefault().getID());
    if (childOptions.stream().noneMatch(option -> LOCALE_OPTION.matcher(option).lookingAt())) {
      all.put(
          LOCALES,
          String.join(
              " ",
              Locale.getDefault().toLanguageTag(),
              Locale.getDefault(Locale.Category.DISPLAY).toLanguageTag(),
              Locale.getDefault(Locale.Category.FORMAT).toLanguageTag()));
    }
    childOptions.stream()
        .filter(option -> option.startsWith("-D"))
        .forEach(option -> all.remove(option.substring(2).split("=", 2)[0]));
    return all;
  }

  /** Applies a parent's {@link #systemProperties} in its child. */
  static void apply(Map<String, String> systemProperties) {
    systemProperties.forEach(System::setProperty);
    if (systemProperties.containsKey(TIME_ZONE)) {
      TimeZone.setDefault(null); // makes the JVM read the property again
    }
    String locales = systemProperties.get(LOCALES);
    if (locales != null) {
      String[] tags = locales.split(" ", 3);
      Locale.setDefault(Locale.forLanguageTag(tags[0]));
      Locale.setDefault(Locale.Category.DISPLAY, Locale.forLanguageTag(tags[1]));
      Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag(tags[2]));
    }
  }
}
