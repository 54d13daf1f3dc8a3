package dev.warren.rabbit;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import java.util.List;
import java.util.function.BiFunction;

/** Lets the tests choose where Warren's connections lead. */
public final class StandIns {
  private StandIns() {}

  public static void choose(BiFunction<ConnectionFactory, List<Address>, ConnectionFactory> how) {
    ConnectionFactories.standIn = how;
  }
}
