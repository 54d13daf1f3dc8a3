package dev.warren.it.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Chain;
import dev.warren.TaskRef;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.WorkerPool;
import dev.warren.it.kit.CeleryWorker;
import dev.warren.it.kit.Ci;
import dev.warren.it.kit.Deadline;
import dev.warren.it.kit.FreePort;
import dev.warren.it.kit.ProducerProcess;
import dev.warren.it.kit.ProjectFiles;
import dev.warren.it.kit.Rest;
import dev.warren.it.kit.SpanCollector;
import dev.warren.it.kit.SpanCollector.Span;
import dev.warren.it.kit.TestBroker;
import dev.warren.it.kit.WorkerProcess;
import dev.warren.telemetry.ObservationTelemetry;
import dev.warren.telemetry.TaskAttribute;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Spans of real processes, which a collector receives over HTTP. */
@Tag(Ci.SLOW)
class TracesTest {

  private static final TaskRef<String> ECHO = TaskRef.of("traced.echo", String.class);
  private static final TaskRef<Integer> FLAKY = TaskRef.of("traced.flaky", Integer.class);
  private static final TaskRef<Map<String, String>> LOG =
      TaskRef.of("traced.log", new TypeReference<>() {});
  private static final TaskRef<Map<String, String>> CHILD =
      TaskRef.of("traced.child", new TypeReference<>() {});
  private static final TaskRef<List<String>> PYTHON =
      TaskRef.of("p.trace", new TypeReference<>() {});
  private static final TaskRef<List<String>> ECHO_LIST =
      TaskRef.of("traced.echo", new TypeReference<>() {});

  private static final String FIRST = TestBroker.uniqueName("traces");
  private static final String SECOND = FIRST + "-second";
  private static final String CELERY = FIRST + "-celery";

  private static final int METRICS = FreePort.next();
  private static SpanCollector spans;
  private static ProducerProcess producer;
  private static WorkerProcess first;
  private static WorkerProcess second;
  private static CeleryWorker python;
  private static OpenTelemetrySdk openTelemetry;
  private static Tracer tracer;
  private static Warren warren;
  private static WorkerPool pool;

  @BeforeAll
  static void start() {
    spans = new SpanCollector();
    String uri = TestBroker.shared().newVirtualHost(); // durable tasks need this store's intake
    ProducerProcess.Spec service = ProducerProcess.on(uri).queue(FIRST);
    spans.settings().forEach(service::set);
    producer = service.start();
    first = worker(uri, FIRST).set("warren.worker.management.port", METRICS).start();
    second = worker(uri, SECOND).start();
    connect(uri);
    python = CeleryWorker.startReady(uri, CELERY, FIRST, "traced", 1);
    first.awaitReady();
    second.awaitReady();
    producer.awaitReady();
  }

  private static WorkerProcess.Spec worker(String uri, String queue) {
    return WorkerProcess.on(uri)
        .queue(queue)
        .runningTraced(TracedWorker.class, spans)
        .set("logging.structured.format.console", "logstash");
  }

  /** A plain Java client. docs/how-to/operate.md shows the same lines. */
  private static void connect(String uri) {
    openTelemetry =
        OpenTelemetrySdk.builder()
            .setTracerProvider(
                SdkTracerProvider.builder()
                    .addSpanProcessor(
                        SimpleSpanProcessor.create(
                            OtlpHttpSpanExporter.builder().setEndpoint(spans.endpoint()).build()))
                    .build())
            .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
            .build();
    io.opentelemetry.api.trace.Tracer otel = openTelemetry.getTracer("traces-test");
    tracer = new OtelTracer(otel, new OtelCurrentTraceContext(), event -> {});
    warren =
        Warren.connect(
            uri,
            WarrenSettings.defaults(),
            ObservationTelemetry.of(
                ObservationRegistry.create(),
                tracer,
                new OtelPropagator(openTelemetry.getPropagators(), otel)));
    pool = warren.pool(FIRST);
  }

  @AfterAll
  static void stop() {
    warren.close();
    openTelemetry.close();
    python.close();
    second.close();
    first.close();
    producer.close();
    spans.close();
  }

  /** The result of a call, and the caller's span. */
  private record Called<T>(T result, String trace, String span) {}

  private static <T> Called<T> call(Callable<T> call) throws Exception {
    io.micrometer.tracing.Span span = tracer.nextSpan().name("caller").start();
    try (Tracer.SpanInScope scope = tracer.withSpan(span)) {
      assertThat(scope).isNotNull();
      return new Called<>(call.call(), span.context().traceId(), span.context().spanId());
    } finally {
      span.end();
    }
  }

  @Test
  void theStepsOfAChainAreOneTraceThroughTwoWorkers() throws Exception {
    Called<String> called =
        call(() ->
            pool.applyAsync(Chain.of(ECHO.with("x")).then(ECHO.with().onQueue(SECOND)))
                .get(Deadline.TASK));

    assertThat(called.result()).isEqualTo("x");
    Span send = spans.await(called.trace(), "send " + FIRST);
    Span process = spans.await(called.trace(), "process " + FIRST);
    Span sendNext = spans.await(called.trace(), "send " + SECOND);
    Span processNext = spans.await(called.trace(), "process " + SECOND);
    assertThat(List.of(send.parent(), process.parent(), sendNext.parent(), processNext.parent()))
        .containsExactly(called.span(), send.id(), process.id(), sendNext.id());
    assertThat(List.of(send.kind(), process.kind())).containsExactly(4L, 5L);
    assertThat(processNext.attributes())
        .containsEntry("messaging.system", "rabbitmq")
        .containsEntry("messaging.operation.type", "process")
        .containsEntry("messaging.destination.name", SECOND)
        .containsEntry(
            "messaging.message.conversation_id", send.attributes().get("messaging.message.id"))
        .containsEntry("server.address", "127.0.0.1")
        .containsEntry("warren.task", "traced.echo")
        .containsEntry("warren.attempt", "1")
        .containsEntry("warren.outcome", "succeeded")
        .containsEntry("warren.isolation", "thread")
        .containsKeys("messaging.message.body.size", "server.port")
        .doesNotContainKey("error.type");
  }

  @Test
  void aRetryIsASiblingWithALinkToTheAttemptBefore() throws Exception {
    Called<Integer> called = call(() -> pool.apply(FLAKY));

    Span send = spans.await(called.trace(), "send " + FIRST);
    Span failed = attempt(send, "1");
    Span again = attempt(send, "2");
    assertThat(failed.attributes()).containsEntry("error.type", "IllegalStateException");
    assertThat(failed.links()).isEmpty();
    assertThat(again.links()).containsExactly(failed.id());
  }

  /** Spans arrive when they end, and an attempt may end after its retry. */
  private static Span attempt(Span send, String number) {
    return spans
        .await(
            1,
            "attempt " + number,
            span ->
                span.parent().equals(send.id())
                    && number.equals(span.attributes().get("warren.attempt")))
        .get(0);
  }

  @Test
  void theTasksOfAMapAreInTheTraceOfTheirCaller() throws Exception {
    Called<List<String>> called = call(() -> pool.map(ECHO, List.of("a", "b"), 1));

    assertThat(called.result()).containsExactly("a", "b");
    assertThat(spans.await(2, "sent", span -> span.parent().equals(called.span()))).hasSize(2);
  }

  @Test
  void spansAndLogLinesOfATaskBelongToItsAttemptInAThread() throws Exception {
    isInTheAttempt(call(() -> pool.apply(LOG)), "traced.log");
  }

  @Test
  void spansAndLogLinesOfATaskBelongToItsAttemptInAChild() throws Exception {
    isInTheAttempt(call(() -> pool.apply(CHILD)), "traced.child");
  }

  private static void isInTheAttempt(Called<Map<String, String>> called, String task) {
    Span process = spans.await(called.trace(), "process " + FIRST);
    Span inner = spans.await(called.trace(), "inner");
    assertThat(inner.parent()).isEqualTo(process.id());
    String id = process.attributes().get("messaging.message.id");
    assertThat(called.result())
        .containsEntry("traceId", called.trace())
        .containsEntry("spanId", inner.id())
        .containsEntry("task", id)
        .containsEntry("root", id)
        .containsEntry("taskName", task)
        .containsEntry("queue", FIRST)
        .containsEntry("attempt", "1");
    Deadline.await(
        "a JSON line in the worker's log",
        Deadline.TASK,
        () ->
            first
                .log()
                .replace("\\", "") // a child's line is a text in a line of its worker
                .lines()
                .anyMatch(line ->
                    line.contains("in the task")
                        && line.contains("\"traceId\":\"" + called.trace())
                        && line.contains("\"taskName\":\"" + task)));
  }

  @Test
  void theDurationOfATaskNamesATraceAndObservationsHaveNoMeters() throws Exception {
    call(() -> pool.apply(ECHO, "x"));

    Rest management = new Rest("http://127.0.0.1:" + METRICS);
    String metrics = management.get("/metrics", "application/openmetrics-text").body();
    assertThat(metrics.lines().filter(line -> line.startsWith("warren_task_duration")))
        .anyMatch(line -> line.contains("trace_id=\""));
    assertThat(metrics).doesNotContain("warren_process", "warren_send");
  }

  @Test
  void aTaskThatWaitsInTheOutboxStaysInTheTraceOfItsRequest() {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    JsonNode accepted =
        producer
            .rest()
            .post(
                "/api/v1/tasks",
                Map.of("traceparent", "00-" + trace + "-b7ad6b7169203331-01"),
                Map.of(
                    "task", "traced.echo", "args", List.of(1), "options", Map.of("countdown", 1)))
            .json();

    assertThat(accepted.path("traceId").asString()).isEqualTo(trace);
    Span request = spans.await(trace, "http post /api/v1/tasks");
    Span send = spans.await(trace, "send " + FIRST);
    Span process = spans.await(trace, "process " + FIRST);
    assertThat(List.of(request.parent(), send.parent(), process.parent()))
        .containsExactly("b7ad6b7169203331", request.id(), send.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"traced.order", "traced.orderInChild"})
  void stepsHaveSpansAndAChildHangsBelowItsStep(String task) {
    String trace =
        producer
            .rest()
            .post("/api/v1/tasks", Map.of("task", task))
            .json()
            .path("traceId")
            .asString();

    Span start = spans.await(trace, task + ": start label");
    Span send = spans.await(1, "the child", span -> span.parent().equals(start.id())).get(0);
    assertThat(send.attributes()).containsEntry("warren.task", "traced.echo");
    spans.await(trace, task + ": sleep cool");
    List<Span> tries = spans.await(2, "tries", span -> span.name().equals(task + ": step charge"));
    assertThat(tries)
        .extracting(span -> span.attributes().get("error.type"))
        .containsExactly("java.lang.IllegalStateException", null);
    assertThat(spans.await(trace, "inner").parent()).isEqualTo(tries.get(1).id());
    Span run = spans.await(1, "the run", span -> span.id().equals(tries.get(0).parent())).get(0);
    assertThat(run.name()).isEqualTo("process " + FIRST);
  }

  @Test
  void theJavadocListsAllAttributes() throws Exception {
    String page =
        Files.readString(
            ProjectFiles.module("common/src/main/java/dev/warren/telemetry/package-info.java"));

    assertThat(Stream.of(TaskAttribute.values()).map(TaskAttribute::asString))
        .allSatisfy(name -> assertThat(page).contains(name + "}"));
  }

  @Test
  void aTraceGoesThroughCeleryAndBack() throws Exception {
    Called<List<String>> called =
        call(() ->
            warren
                .pool(CELERY)
                .applyAsync(Chain.of(PYTHON.with()).then(ECHO_LIST.with().onQueue(FIRST)))
                .get(Deadline.TASK));

    Span send = spans.await(called.trace(), "send " + CELERY);
    Span process = spans.await(called.trace(), "process " + FIRST);
    assertThat(called.result().get(0)).contains(called.trace() + "-" + send.id());
    assertThat(called.result().get(1)).contains(called.trace() + "-" + process.parent());
  }
}
