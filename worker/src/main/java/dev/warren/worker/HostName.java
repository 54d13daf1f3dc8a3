package dev.warren.worker;

/**
 * The name of this machine.
 *
 * @deprecated a worker's name is in {@link WorkerProperties#name()}; for the machine's, ask {@link
 *     java.net.InetAddress#getLocalHost()}
 */
@Deprecated
public final class HostName {

  private HostName() {}

  /** The name according to the operating system, or {@code unknown-host}. Does not block. */
  public static String get() {
    return dev.warren.rabbit.connection.HostName.get();
  }
}
