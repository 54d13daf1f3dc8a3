package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.producer.web.Http.Answer;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The whole answer to each kind of wrong request, as the file {@code answers.txt} has it: a line
 * with the request, and a line with the status and the problem.
 */
@ApiTest
class AnswersTest {

  private final Http http;

  @Autowired
  AnswersTest(@LocalServerPort int port) {
    this.http = new Http(port);
  }

  static Stream<Arguments> answers() throws IOException {
    List<String> lines =
        new ClassPathResource("answers.txt")
            .getContentAsString(StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    return Stream.iterate(0, i -> i < lines.size(), i -> i + 2)
        .map(i -> Arguments.of(lines.get(i), lines.get(i + 1)));
  }

  @ParameterizedTest
  @MethodSource("answers")
  void aWrongRequestIsAnsweredWithItsProblem(String request, String expected) throws Exception {
    String[] parts = request.split(" ", 3);
    Answer answer =
        http.send(
            http.request(parts[1])
                .header("Content-Type", "application/json")
                .method(parts[0], BodyPublishers.ofString(parts.length < 3 ? "" : parts[2])));

    assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
    String[] status = expected.split(" ", 2);
    assertThat(answer.status()).as("%s", answer.json()).isEqualTo(Integer.parseInt(status[0]));
    assertThat(answer.json()).isEqualTo(JsonMapper.shared().readTree(status[1]));
  }
}
