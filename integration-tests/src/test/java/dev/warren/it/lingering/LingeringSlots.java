package dev.warren.it.lingering;

import dev.warren.telemetry.ProcessedTask;
import dev.warren.telemetry.WarrenTelemetry;
import dev.warren.worker.Task;
import java.util.concurrent.CountDownLatch;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/** A span ends after its task is settled. These hold the slot there, until it is interrupted. */
@Component
@Primary
public class LingeringSlots implements WarrenTelemetry {

  @Task("lingering.done")
  public String done() {
    return "done";
  }

  @Override
  public Attempt begin(ProcessedTask task) {
    return () -> {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }
}
