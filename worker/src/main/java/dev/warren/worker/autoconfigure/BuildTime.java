package dev.warren.worker.autoconfigure;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.system.ApplicationHome;

/**
 * When the application was built. Of the schedules that several builds declare, the newest counts.
 *
 * @param info Spring Boot's build information, or null
 */
record BuildTime(@Nullable BuildProperties info) {

  /**
   * The time in the build information, else that of the application's jar. Classes that are in no
   * jar are under development: they are as new as this process.
   */
  Instant of(Class<?> type) {
    if (info != null && info.getTime() != null) {
      return info.getTime();
    }
    File jar = new ApplicationHome(type).getSource();
    return Instant.ofEpochMilli(
        jar != null && jar.isFile()
            ? jar.lastModified()
            : ManagementFactory.getRuntimeMXBean().getStartTime());
  }
}
