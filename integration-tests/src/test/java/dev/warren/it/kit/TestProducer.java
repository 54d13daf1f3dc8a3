package dev.warren.it.kit;

/** A running REST service: a {@link ProducerProcess} or an {@link EmbeddedProducer}. */
public interface TestProducer {

  /** Clients of a producer's two ports. */
  record Endpoints(String address, Rest rest, Rest management) {

    static Endpoints on(int port, int managementPort) {
      String address = "http://127.0.0.1:" + port;
      return new Endpoints(
          address, new Rest(address), new Rest("http://127.0.0.1:" + managementPort));
    }
  }

  /** Where it listens. */
  Endpoints endpoints();

  /** Scheme, host and port of its REST interface. */
  default String address() {
    return endpoints().address();
  }

  /** Its REST interface. */
  default Rest rest() {
    return endpoints().rest();
  }

  /** Its REST interface, in terms of tasks. */
  default TaskApi tasks() {
    return new TaskApi(rest());
  }

  /** Its management interface. */
  default Rest management() {
    return endpoints().management();
  }

  /** Whether it says that it takes tasks. */
  default boolean isReady() {
    return management().answers("/actuator/health/readiness", 200);
  }
}
