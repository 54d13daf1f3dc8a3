package dev.warren.autoconfigure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/** Leaves out the auto-configurations of all modules if {@code warren.enabled} is false. */
@NullMarked
final class EnabledFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private boolean isEnabled = true;

  @Override
  public void setEnvironment(Environment environment) {
    isEnabled = ApplicationSettings.of(environment).enabled();
  }

  @Override
  public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
    boolean[] wanted = new boolean[names.length];
    for (int i = 0; i < names.length; i++) {
      wanted[i] = isEnabled || !String.valueOf(names[i]).startsWith("dev.warren.");
    }
    return wanted;
  }
}
