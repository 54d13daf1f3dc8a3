package dev.warren.cli.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Which policies harm which queues. */
class PoliciesCheckTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          warren.delay.16s     | "message-ttl": 5000                             | message-ttl
          warren.delay.16s     | "max-length": 10                                | max-length
          warren.delay.16s     | "max-length": 10, "overflow": "reject-publish"  |
          warren.delay.16s     | "delivery-limit": 5                             |
          warren.results.a     | "delivery-limit": 5                             | delivery-limit
          warren.results.a     | "delivery-limit": -1                            |
          warren.reply.a       | "expires": 1000                                 | expires
          warren.delay.probe.a | "message-ttl": 5000                             |
          warren.control.a     | "message-ttl": 5000                             |
          tasks.dead           | "message-ttl": 5000                             | message-ttl
          tasks                | "message-ttl": 5000                             |
          others.dead          | "message-ttl": 5000                             |
          """)
  void aPolicyIsNamedIfItDeletesFromAQueueOfWarrensOwn(String queue, String policy, String key) {
    String queues =
        """
        [{"name": "tasks.due", "policy": null},
         {"name": "%s", "type": "quorum", "policy": "all", "operator_policy": null,
          "effective_policy_definition": {%s}}]
        """
            .formatted(queue, policy);

    List<Finding> findings = Policies.of(JsonMapper.shared().readTree(queues));

    assertThat(findings)
        .singleElement()
        .asString()
        .startsWith(key == null ? "OK" : "FAIL  policy 'all' sets " + key + " on 1 ");
  }
}
