package dev.warren.it;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvent;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.warren.QueueSettings;
import dev.warren.Warren;
import dev.warren.WarrenSettings;
import dev.warren.engine.db.Database;
import dev.warren.engine.task.AfterCommit;
import dev.warren.it.kit.Ci;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The laws of the code that a reader can rely on without looking. */
@AnalyzeClasses(
    packages = "dev.warren",
    importOptions = {DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
@ArchTag(Ci.SLOW)
class ArchitectureTest {

  /** The engine shares its fixtures as a jar. */
  static final class NoTestJars implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("-tests.jar");
    }
  }

  private static final String SETTLE = "dev.warren.worker.settle";
  private static final String RENEWALS = "dev.warren.worker.consume.DeliveryRenewals";
  private static final String COMMAND_LOG = "dev.warren.rabbit.CommandLog";
  private static final String ACKS = "dev.warren.rabbit.consume.Acknowledgements";
  private static final String BATCH_CONSUMER = "dev.warren.rabbit.consume.BatchConsumer";
  private static final String ITEM_DELIVERY = "dev.warren.queue.ItemDelivery";
  private static final String DEAD_LETTERS = "dev.warren.rabbit.deadletter.DeadLetterScan";
  private static final String CHORD_REPLIES = "dev.warren.rabbit.reply.ChordReplies";
  private static final String DELAYED_MESSAGES = "dev.warren.rabbit.delay.DelayedMessages";
  private static final String ROTATION = "dev.warren.rabbit.publish.Rotation";
  private static final String STRANDED_DELAYS = "dev.warren.rabbit.delay.StrandedDelays";

  @ArchTest
  static final ArchRule onlyTheOwnerOfADeliverySettlesIt =
      noClasses()
          .that(
              DescribedPredicate.not(resideInAPackage(SETTLE))
                  .and(DescribedPredicate.not(nestedIn(RENEWALS)))
                  .and(DescribedPredicate.not(nestedIn(COMMAND_LOG)))
                  .and(DescribedPredicate.not(nestedIn(ACKS)))
                  .and(DescribedPredicate.not(nestedIn(DELAYED_MESSAGES)))
                  .and(DescribedPredicate.not(nestedIn(STRANDED_DELAYS)))
                  .and(DescribedPredicate.not(nestedIn(ROTATION)))
                  .and(DescribedPredicate.not(nestedIn(BATCH_CONSUMER)))
                  .and(DescribedPredicate.not(nestedIn(DEAD_LETTERS)))
                  .and(DescribedPredicate.not(nestedIn(CHORD_REPLIES)))
                  .and(DescribedPredicate.not(nestedIn(ITEM_DELIVERY))))
          .should()
          .callCodeUnitWhere(settlesADelivery());

  @ArchTest
  static final ArchRule allPeriodicWorkSharesOneTimer =
      noClasses()
          .that()
          .resideOutsideOfPackage("dev.warren.benchmark..")
          .and(DescribedPredicate.not(nestedIn("dev.warren.concurrent.SerialScheduler")))
          .and(DescribedPredicate.not(nestedIn("dev.warren.cli.up.Log")))
          .should()
          .callCodeUnitWhere(
              DescribedPredicate.describe(
                  "it creates a scheduler",
                  (JavaCall<?> call) ->
                      call.getTarget()
                          .getFullName()
                          .matches(
                              ".*(Executors.new\\w*Scheduled|(ScheduledThreadPoolExecutor|util.Timer|TaskScheduler).<init>).*")));

  /** On two cores that pool has one thread, and any task or caller may occupy it. */
  @ArchTest
  static final ArchRule nothingBesideUsersCodeWaitsForTheCommonPool =
      noClasses()
          .that()
          .resideOutsideOfPackages("dev.warren.benchmark..", "dev.warren.cli..")
          .should()
          .callCodeUnitWhere(
              DescribedPredicate.describe(
                  "it uses the common ForkJoinPool",
                  (JavaCall<?> call) ->
                      call.getTarget()
                          .getFullName()
                          .matches(
                              "java\\..*(Complet\\w+\\.(\\w+Async|delayedExecutor)\\((?!.*Executor).*|\\.(commonPool|onExit|parallel|parallelStream)\\(\\))")));

  @ArchTest
  static final ArchRule theBrokersTypesStayWhereTheBrokerIsSpokenTo =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "dev.warren.rabbit..",
              "dev.warren.queue",
              "dev.warren.client..",
              "dev.warren.autoconfigure",
              "dev.warren.test..",
              "dev.warren.worker.consume",
              "dev.warren.worker.control",
              "dev.warren.worker.plain",
              "dev.warren.worker.settle")
          .and(DescribedPredicate.not(nestedIn("dev.warren.logging.ErrorText")))
          .should()
          .dependOnClassesThat()
          .resideInAPackage("com.rabbitmq..");

  @ArchTest
  static final ArchRule theLifeCycleKnowsNoBroker =
      noClasses()
          .that()
          .resideInAnyPackage(
              "dev.warren.memory",
              "dev.warren.worker.job",
              "dev.warren.worker.slot",
              "dev.warren.worker.execute",
              "dev.warren.worker.claim")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.warren.rabbit..",
              "dev.warren.worker.consume",
              "dev.warren.worker.delivery",
              "dev.warren.worker.settle");

  @ArchTest
  static final ArchRule springAmqpStaysInTheAutoConfiguration =
      noClasses()
          .that()
          .resideOutsideOfPackage("dev.warren.autoconfigure")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.springframework.amqp..");

  @ArchTest
  static final ArchRule theWireFormatKnowsNeitherBrokerNorSpring =
      noClasses()
          .that()
          .resideInAPackage("dev.warren.wire..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "com.rabbitmq..",
              "org.springframework..",
              "dev.warren.rabbit..",
              "dev.warren.control",
              "dev.warren.queue",
              "dev.warren.client..");

  /** Annotations make the same records the settings of Spring; plain Java never loads them. */
  @ArchTest
  static final ArchRule theClientNeedsNoSpring =
      classes()
          .that()
          .resideInAnyPackage(
              "dev.warren",
              "dev.warren.client..",
              "dev.warren.concurrent",
              "dev.warren.control",
              "dev.warren.process",
              "dev.warren.queue",
              "dev.warren.rabbit..",
              "dev.warren.time",
              "dev.warren.wire..")
          .should(
              new ArchCondition<JavaClass>("not use Spring") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                  type.getDirectDependenciesFromSelf().stream()
                      .filter(ArchitectureTest::isSpring)
                      .filter(d -> !isTheAnnotationOfTheSettings(d))
                      .forEach(d -> events.add(violated(type, d.getDescription())));
                }
              });

  /** A client and a worker run without it. */
  @ArchTest
  static final ArchRule micrometerStaysInTelemetry =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "dev.warren.telemetry",
              "dev.warren.worker.telemetry",
              "dev.warren.autoconfigure",
              "dev.warren.worker.autoconfigure",
              "dev.warren.engine..",
              "dev.warren.producer..",
              "dev.warren.benchmark..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.micrometer..");

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("dev.warren.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyTheFrontDoorReachesBehindItself =
      noClasses()
          .that()
          .resideInAPackage("dev.warren")
          .and()
          .doNotBelongToAnyOf(Warren.class)
          .should()
          .dependOnClassesThat(resideInAPackage("dev.warren.*.."));

  @ArchTest
  static final ArchRule producerAndWorkerKnowNothingOfEachOther =
      noClasses()
          .that()
          .resideInAnyPackage("dev.warren.engine..", "dev.warren.producer..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("dev.warren.worker..");

  @ArchTest
  static final ArchRule theEngineKnowsNoHttp =
      noClasses()
          .that()
          .resideInAPackage("dev.warren.engine..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.warren.producer..",
              "jakarta.servlet..",
              "org.springframework.http..",
              "org.springframework.web..",
              "org.springframework.security..");

  /** A package of the engine uses only packages that stand before it in this list. */
  private static final List<String> ENGINE =
      List.of(
          "request",
          "db",
          "task",
          "output",
          "search",
          "worker",
          "history",
          "console",
          "queue",
          "dispatch",
          "flow",
          "schema",
          "accept",
          "result",
          "durable",
          "retention",
          "claim",
          "submit",
          "group",
          "schedule",
          "bulk",
          "observe",
          "load",
          "problem",
          "why",
          "api",
          "intake",
          "runtime",
          "embed");

  @ArchTest
  static void theEngineHasTheseFoldersInThisOrder(JavaClasses all) {
    for (int i = 0; i < ENGINE.size(); i++) {
      noClasses()
          .that()
          .resideInAPackage("dev.warren.engine." + ENGINE.get(i))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(ofEngine(ENGINE.subList(i + 1, ENGINE.size())))
          .check(all);
    }
    classes()
        .that()
        .resideInAPackage("dev.warren.engine.*..")
        .should()
        .resideInAnyPackage(ofEngine(ENGINE))
        .check(all);
  }

  private static String[] ofEngine(List<String> folders) {
    return folders.stream().map("dev.warren.engine."::concat).toArray(String[]::new);
  }

  /** Whatever these classes do, they do for all callers only behind {@code engine.api}. */
  private static final String BEHIND_THE_API =
      "dev\\.warren\\.engine\\.\\w+\\.(Submissions|StoredSubmissions|Retries|Repairs|Cancellations|CancelStatements|QueryStore|StepStore"
          + "|AdmissionRound|BulkOperations|BulkLoop|QueuePauses|Limits|KeyLimits|Groups|GroupLifecycle|Schedules|ScheduleStore|ScheduleRuns|AuditWriter)";

  @ArchTest
  static final ArchRule controllersHandlersAndTheKitReachOperationsOnlyThroughTheApi =
      noClasses()
          .that()
          .resideInAnyPackage(
              "dev.warren.producer..", "dev.warren.engine.intake", "dev.warren.test..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(BEHIND_THE_API)
          .orShould()
          .callCodeUnitWhere(
              DescribedPredicate.describe(
                  "gives a signal",
                  (JavaCall<?> call) ->
                      call.getTargetOwner().getSimpleName().equals("DurableTasks")
                          && call.getName().equals("signal")));

  @ArchTest
  static void theProducerUsesAtMostFortyTypesOfTheEngine(JavaClasses all) {
    Set<String> used =
        all.stream()
            .filter(type -> type.getPackageName().startsWith("dev.warren.producer"))
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .map(dependency ->
                dependency.getTargetClass().getBaseComponentType().getName().split("\\$", -1)[0])
            .filter(name -> name.startsWith("dev.warren.engine."))
            .collect(Collectors.toSet());

    assertThat(used).isNotEmpty().hasSizeLessThanOrEqualTo(40);
  }

  @ArchTest
  static final ArchRule whatFollowsACommitGoesThroughOneCollector =
      noClasses()
          .that()
          .doNotBelongToAnyOf(AfterCommit.class)
          .should()
          .callMethod(Database.class, "afterCommit", Runnable.class);

  /** It speaks to the broker and to all workers itself: its tasks are in its store, no handles. */
  @ArchTest
  static final ArchRule theProducerIsNoClient =
      noClasses()
          .that()
          .resideInAnyPackage("dev.warren.engine..", "dev.warren.producer..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("dev.warren.client..", "dev.warren.process", "dev.warren.queue");

  @ArchTest
  static final ArchRule workerAndProducerKnowNothingOfEachOther =
      noClasses()
          .that()
          .resideInAPackage("dev.warren.worker..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("dev.warren.engine..", "dev.warren.producer..");

  @ArchTest
  static final ArchRule commonKnowsNoneOfItsUsers =
      noClasses()
          .that(
              DescribedPredicate.not(
                  resideInAnyPackage(
                      "dev.warren.engine..",
                      "dev.warren.jdbc",
                      "dev.warren.test..",
                      "dev.warren.producer..",
                      "dev.warren.worker..")))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "dev.warren.engine..", "dev.warren.producer..", "dev.warren.worker..");

  @ArchTest
  static final ArchRule everyPackageSaysWhatMayBeNull =
      classes()
          .should(
              new ArchCondition<JavaClass>("be in a package that is @NullMarked") {
                @Override
                public void check(JavaClass type, ConditionEvents events) {
                  if (!type.getPackage().isAnnotatedWith(NullMarked.class)) {
                    events.add(violated(type, type.getPackageName() + " is not @NullMarked"));
                  }
                }
              });

  private static DescribedPredicate<JavaClass> nestedIn(String name) {
    return DescribedPredicate.describe(
        "are " + name + " or nested in it",
        type -> type.getName().equals(name) || type.getName().startsWith(name + "$"));
  }

  private static DescribedPredicate<JavaCall<?>> settlesADelivery() {
    Set<String> settlements = Set.of("basicAck", "basicNack", "basicReject");
    return DescribedPredicate.describe(
        "acks, nacks or rejects",
        call ->
            settlements.contains(call.getName())
                && call.getTargetOwner().getPackageName().startsWith("com.rabbitmq"));
  }

  private static boolean isSpring(Dependency dependency) {
    return dependency.getTargetClass().getPackageName().startsWith("org.springframework");
  }

  private static boolean isTheAnnotationOfTheSettings(Dependency dependency) {
    JavaClass origin = dependency.getOriginClass();
    JavaClass target = dependency.getTargetClass();
    return (origin.isEquivalentTo(WarrenSettings.class)
            || origin.isEquivalentTo(QueueSettings.class))
        && target
            .getName()
            .matches(
                "org.springframework.boot.context.properties.(ConfigurationProperties|bind.ConstructorBinding)");
  }

  private static ConditionEvent violated(JavaClass type, String message) {
    return SimpleConditionEvent.violated(type, message);
  }
}
