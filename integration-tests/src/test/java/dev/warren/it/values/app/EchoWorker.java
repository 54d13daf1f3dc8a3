package dev.warren.it.values.app;

import dev.warren.TaskApi;
import dev.warren.it.values.app.Echoes.Pay;
import dev.warren.worker.Task;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Component;

/** A worker with the {@link Echoes}, and with a task that needs a database. */
@SpringBootApplication
public class EchoWorker {

  public static void main(String[] args) {
    SpringApplication.run(EchoWorker.class, args);
  }

  @TaskApi
  public interface Once {
    List<Pay> echo(List<Pay> pays);
  }

  @Component
  static class OnceTask implements Once {
    @Override
    @Task(once = true)
    public List<Pay> echo(List<Pay> pays) {
      return pays;
    }
  }
}
