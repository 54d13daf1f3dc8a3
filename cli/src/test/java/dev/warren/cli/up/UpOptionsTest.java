package dev.warren.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A wrong option ends the start at once, with a line that names it. */
class UpOptionsTest {

  @ParameterizedTest
  @CsvSource({
    "--workers=1001, --workers must be from 0 to 1000: 1001",
    "--workers=two, --workers",
    "--concurrency=0, --concurrency must be from 1 to 100000: 0",
    "--http-port=70000, --http-port must be from 1 to 65535: 70000",
    "--max-length=many, --max-length must be a number of tasks",
    "--embedded --broker=127.0.0.1:1, --broker needs RabbitMQ",
    "--embedded --amqp-port=5, --amqp-port needs RabbitMQ",
    "--embedded --queue-type=quorum, --queue-type quorum needs RabbitMQ",
    "--queue-type=stream, --queue-type",
    "--brocker=x, --brocker",
    "--broker=127.0.0.1:1 --amqp-port=5, --amqp-port is for a broker that up starts",
  })
  void aWrongOptionIsNamed(String option, String message) {
    StringWriter errors = new StringWriter();
    CommandLine line = Main.commandLine().setErr(new PrintWriter(errors, true));

    int exitCode = line.execute(("up " + option).split(" ", -1));

    assertThat(exitCode).isEqualTo(2);
    assertThat(errors.toString()).contains(message);
  }

  @Test
  void givenJvmOptionsReplaceThoseForAFastStart() {
    assertThat(jvmOptions()).contains("-XX:TieredStopAtLevel=1");
    assertThat(jvmOptions("--jvm-options", "-Xmx1g  -Da=b")).containsExactly("-Xmx1g", "-Da=b");
    assertThat(jvmOptions("--jvm-options=")).isEmpty();
  }

  private static List<String> jvmOptions(String... arguments) {
    return CommandLine.populateCommand(new UpOptions(), arguments).jvmOptions();
  }

  @ParameterizedTest
  @CsvSource({
    "host, amqp://host",
    "amqp://u:p@host:5672/%2F, amqp://u:p@host:5672",
    "amqp://host/, amqp://host",
    "'amqp://a/,amqp://b/%2f', 'amqp://a,amqp://b'",
    "amqps://host/vhost, amqps://host/vhost",
  })
  void theDefaultVirtualHostHasNoPath(String given, String uri) {
    assertThat(GivenBroker.normalized(given)).isEqualTo(uri);
  }
}
