package dev.warren.cli.api;

import dev.warren.cli.exit.CliException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads from the management API of RabbitMQ, the only place that shows policies. */
public final class BrokerManagement {

  /** The variable with the address. It has a password, so it is no option. */
  public static final String VARIABLE = "WARREN_BROKER_MANAGEMENT";

  private static final String FORM =
      VARIABLE + " must be like http://user:password@host:15672/virtual-host";

  private BrokerManagement() {}

  /**
   * Lists the queues of a virtual host with their policies. Blocks.
   *
   * @param address with user, password and virtual host, as in a broker's URI
   * @throws CliException if there is no such answer
   */
  public static JsonNode queues(String address, Duration timeout) {
    try {
      HttpResponse<String> answer =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .build()
              .send(request(URI.create(address), timeout), HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw CliException.failure(
            "the broker's management API answers "
                + answer.statusCode()
                + "; "
                + FORM
                + ", of a user with the tag monitoring");
      }
      return JsonMapper.shared().readTree(answer.body());
    } catch (IllegalArgumentException e) { // its message would show the password
      throw CliException.failure(FORM);
    } catch (IOException | JacksonException e) {
      throw CliException.failure(
          "failed to read the broker's policies (" + e.getClass().getSimpleName() + "); " + FORM);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CliException.failure("interrupted while reading the broker's policies");
    }
  }

  private static HttpRequest request(URI uri, Duration timeout) {
    if (uri.getUserInfo() == null) {
      throw new IllegalArgumentException();
    }
    String path = uri.getRawPath().replaceFirst("^/", "");
    String node = uri.getRawAuthority().substring(uri.getRawAuthority().lastIndexOf('@') + 1);
    String queues =
        "%s://%s/api/queues/%s?columns=name,type,policy,operator_policy,effective_policy_definition"
            .formatted(uri.getScheme(), node, path.isEmpty() ? "%2F" : path);
    String login =
        Base64.getEncoder().encodeToString(uri.getUserInfo().getBytes(StandardCharsets.UTF_8));
    return HttpRequest.newBuilder(URI.create(queues))
        .header("Authorization", "Basic " + login)
        .timeout(timeout)
        .build();
  }
}
