package dev.warren.engine.intake;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.warren.WarrenSettings;
import dev.warren.engine.accept.RequestFixture;
import dev.warren.engine.accept.TaskReader;
import dev.warren.rabbit.Broker;
import dev.warren.wire.WireFormat;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

class OfferRulesTest {

  @Test
  void theFirstPreparationLoadsTheReaderOutsideATransaction() {
    WarrenSettings settings = WarrenSettings.defaults();
    TaskReader reader = spy(RequestFixture.tasks(settings, Clock.systemUTC()));
    Broker broker = mock();
    when(broker.settings()).thenReturn(settings);
    OfferRules rules = new OfferRules(reader, broker, new WireFormat(settings.maxMessageBytes()));

    rules.prepare(JsonNodeFactory.instance.arrayNode());
    rules.prepare(JsonNodeFactory.instance.arrayNode());

    verify(reader).readEntry(any(), any());
  }
}
