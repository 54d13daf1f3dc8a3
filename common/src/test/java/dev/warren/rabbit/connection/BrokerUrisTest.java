package dev.warren.rabbit.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerUrisTest {

  @Test
  void aUriTellsEverything() {
    BrokerUris uris = BrokerUris.parse("amqp://me:secret@broker.example:5673/jobs");

    assertThat(uris)
        .isEqualTo(
            new BrokerUris(
                java.util.List.of(new Address("broker.example", 5673)),
                "me",
                "secret",
                "jobs",
                false));
  }

  @ParameterizedTest
  @CsvSource({
    "amqp://my_broker, my_broker, 5672",
    "amqp://_dmz.host_1:1, _dmz.host_1, 1",
    "amqps://broker, broker, 5671",
    "amqp://[::1]:5673, ::1, 5673",
    "amqp://[2001:db8::1], 2001:db8::1, 5672",
    "amqp://u:p@10.0.0.1:5672/, 10.0.0.1, 5672",
    "broker:5673, broker, 5673",
    "broker, broker, 5672"
  })
  void theHostIsUsedAsItStands(String uri, String host, int port) {
    assertThat(BrokerUris.parse(uri).addresses()).containsExactly(new Address(host, port));
  }

  @Test
  void anEmojiBesideAnEscapeStaysWhole() {
    assertThat(BrokerUris.parse("amqp://me:🐇%40@h").password()).isEqualTo("🐇@");
  }

  @Test
  void userPasswordAndVirtualHostAreDecoded() {
    BrokerUris uris = BrokerUris.parse("amqp://j%C3%B6rg%40x:a%2Fb%3Ac+%25@h/%2Fjobs%20all");

    assertThat(uris.username()).isEqualTo("jörg@x");
    assertThat(uris.password()).isEqualTo("a/b:c+%");
    assertThat(uris.virtualHost()).isEqualTo("/jobs all");
  }

  @Test
  void severalAddressesShareWhatTheFirstSays() {
    BrokerUris uris =
        BrokerUris.parse("amqp://me:secret@one:1/jobs, two:2,amqp://me:secret@three:3/jobs");

    assertThat(uris.addresses())
        .containsExactly(new Address("one", 1), new Address("two", 2), new Address("three", 3));
    assertThat(uris.username()).isEqualTo("me");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "http://host",
        "amqp://",
        "amqp://u:secret@",
        "amqp://u:secret@ho st",
        "amqp://u:secret@host:port",
        "amqp://u:secret@host:0",
        "amqp://u:secret@host:65536",
        "amqp://u:secret@host/a/b",
        "amqp://u:secret@host/v?heartbeat=5",
        "amqp://u:secret%@host",
        "amqp://u:secret%zz@host",
        "amqp://u:secret%ff@host",
        "amqp://u:sec/ret@host",
        "amqp://u:secret@one,",
        "amqp://u:secret@one,,two",
        "amqp://u:secret@one,amqps://two",
        "amqp://u:secret@one,other:secret@two",
        "amqp://u:secret@one,u:wrong-secret@two",
        "amqp://u:secret@one/a,two/b",
        "amqp://u:secret@::1",
        "amqp://u:secret@[::1"
      })
  void whatCannotBeUsedExactlyIsRefusedWithoutAPassword(String uri) {
    assertThatThrownBy(() -> BrokerUris.parse(uri))
        .isInstanceOf(IllegalArgumentException.class)
        .message()
        .doesNotContain("secret")
        .isNotBlank();
  }

  @Test
  void aRefusalNamesTheAddress() {
    assertThatThrownBy(() -> BrokerUris.parse("amqp://one,two:x"))
        .hasMessage("address 2 has a port that is not 1 to 65535");
  }

  @Test
  void whatIsNotGivenStaysAsTheFactoryHasIt() {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setUsername("springs");
    factory.setVirtualHost("its");

    BrokerUris.parse("one,two").applyTo(factory);

    assertThat(factory.getUsername()).isEqualTo("springs");
    assertThat(factory.getVirtualHost()).isEqualTo("its");
  }
}
