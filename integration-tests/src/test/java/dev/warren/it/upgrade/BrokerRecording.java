package dev.warren.it.upgrade;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.impl.AMQImpl;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A virtual host as text: a line of JSON for each exchange, queue, binding and message. A message's
 * properties are its header frame in Base64, so that each header keeps its type.
 */
final class BrokerRecording {

  private static final JsonMapper JSON = new JsonMapper();

  private BrokerRecording() {}

  /**
   * Reads a virtual host, and leaves its messages there. Streams are recorded without messages.
   *
   * @param definitions the output of {@code rabbitmqctl export_definitions}
   */
  static List<String> record(String uri, String definitions) throws Exception {
    JsonNode all = JSON.readTree(definitions);
    List<String> lines = new ArrayList<>();
    List<String> messages = new ArrayList<>();
    try (Connection connection = connect(uri)) {
      Channel channel = connection.createChannel();
      for (String kind : List.of("exchanges", "queues", "bindings")) {
        for (JsonNode one : all.path(kind)) {
          if (uri.endsWith("/" + one.path("vhost").asString())
              && one.path("durable").asBoolean(true)
              && !one.path("destination").asString("").matches("warren\\.control\\..*")) {
            ObjectNode line = JSON.createObjectNode().put("kind", kind).setAll((ObjectNode) one);
            lines.add(line.without("vhost").toString());
            if (kind.equals("queues") && !one.path("type").asString().equals("stream")) {
              read(channel, one.path("name").asString(), messages);
            }
          }
        }
      }
    }
    lines.addAll(messages);
    return lines;
  }

  private static void read(Channel channel, String queue, List<String> lines) throws IOException {
    for (GetResponse next = channel.basicGet(queue, false);
        next != null;
        next = channel.basicGet(queue, false)) {
      byte[] frame = next.getProps().toFrame(0, next.getBody().length).getPayload();
      lines.add(
          JSON.createObjectNode()
              .put("kind", "messages")
              .put("queue", queue)
              .put("exchange", next.getEnvelope().getExchange())
              .put("routing_key", next.getEnvelope().getRoutingKey())
              .put("body", new String(next.getBody(), StandardCharsets.UTF_8))
              .put("properties", Base64.getEncoder().encodeToString(frame))
              .toString());
    }
  }

  /**
   * Makes an empty virtual host what was recorded. A message comes the way that it came then.
   *
   * @return the queue of each message
   */
  static List<String> replay(String uri, List<String> lines) throws Exception {
    List<String> queues = new ArrayList<>();
    try (Connection connection = connect(uri)) {
      Channel channel = connection.createChannel();
      channel.confirmSelect();
      for (String line : lines) {
        JsonNode one = JSON.readTree(line);
        if (one.path("kind").asString().equals("messages")) {
          publish(channel, one);
          queues.add(one.path("queue").asString());
        } else {
          declare(channel, one);
        }
      }
      channel.waitForConfirmsOrDie(60_000);
    }
    return queues;
  }

  private static void declare(Channel channel, JsonNode one) throws IOException {
    Map<String, Object> arguments =
        JSON.convertValue(one.path("arguments"), new TypeReference<>() {});
    String name = one.path("name").asString("");
    String source = one.path("source").asString("");
    String destination = one.path("destination").asString("");
    String key = one.path("routing_key").asString("");
    switch (one.path("kind").asString() + one.path("destination_type").asString("")) {
      case "exchanges" ->
          channel.exchangeDeclare(name, one.path("type").asString(), true, false, arguments);
      case "queues" -> channel.queueDeclare(name, true, false, false, arguments);
      case "bindingsqueue" -> channel.queueBind(destination, source, key, arguments);
      case "bindingsexchange" -> channel.exchangeBind(destination, source, key, arguments);
      default -> throw new IllegalArgumentException("not part of a recording: " + one);
    }
  }

  private static void publish(Channel channel, JsonNode one) throws IOException {
    byte[] frame = Base64.getDecoder().decode(one.path("properties").asString());
    channel.basicPublish(
        one.path("exchange").asString(),
        one.path("routing_key").asString(),
        (BasicProperties)
            AMQImpl.readContentHeaderFrom(new DataInputStream(new ByteArrayInputStream(frame))),
        one.path("body").asString().getBytes(StandardCharsets.UTF_8));
  }

  private static Connection connect(String uri) throws Exception {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUri(uri);
    return factory.newConnection();
  }
}
