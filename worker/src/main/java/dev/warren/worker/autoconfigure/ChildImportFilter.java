package dev.warren.worker.autoconfigure;

import dev.warren.worker.process.ChildMain;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Leaves Spring Boot's meters of the JVM and the machine out of a child, and Warren's health
 * indicators, which would connect to the broker. They slow its start, and a child has no port that
 * could serve them. Tasks still get a meter registry.
 */
final class ChildImportFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private static final Pattern PROCESS_METERS =
      Pattern.compile(
          "dev\\.warren\\.autoconfigure\\.WarrenHealthAutoConfiguration|"
              + "org\\.springframework\\.boot\\.(micrometer\\.metrics\\.autoconfigure"
              + "\\.(jvm|system|logging|ssl|startup|task)\\."
              + "|actuate\\.autoconfigure\\.metrics\\.(Jvm|System|Logback|Log4J2|startup|task)).*");

  private boolean isChild;

  @Override
  public void setEnvironment(Environment environment) {
    isChild = ChildMain.CHILD.equals(environment.getProperty(ChildMain.ROLE));
  }

  @Override
  public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
    boolean[] wanted = new boolean[names.length];
    for (int i = 0; i < names.length; i++) {
      wanted[i] = !isChild || !PROCESS_METERS.matcher(String.valueOf(names[i])).matches();
    }
    return wanted;
  }
}
