package dev.warren.it.kit;

import dev.warren.ProcessPoolSettings;
import dev.warren.Warren;
import dev.warren.WorkerPool;

/**
 * Pools whose processes start from the packaged worker and its archive of classes, as those of an
 * application. From the folders with classes of this JVM they would need twice the processor time.
 */
public final class PackagedPool {

  private static final String CLASS_PATH = "java.class.path";

  private PackagedPool() {}

  /** As {@link Warren#pool(ProcessPoolSettings)}. */
  public static WorkerPool of(Warren warren, ProcessPoolSettings settings) {
    String[] archive = AppCode.of(AppJar.WORKER).jvmOptions().toArray(String[]::new);
    synchronized (PackagedPool.class) {
      String own = System.getProperty(CLASS_PATH);
      System.setProperty(CLASS_PATH, AppProcess.classPath(AppProcess.NO_LIBRARIES));
      try {
        return warren.pool(settings.withJvmArgs(ShortLivedJvm.options(archive)));
      } finally {
        System.setProperty(CLASS_PATH, own);
      }
    }
  }
}
