package dev.warren.worker.runtime;

import dev.warren.control.PauseLog;
import dev.warren.rabbit.connection.Topology;
import dev.warren.rabbit.connection.WorkerTopology;
import dev.warren.wire.celery.LamportClock;
import dev.warren.worker.control.AllowedCommands;
import dev.warren.worker.control.CommandDispatcher;
import dev.warren.worker.control.CommandLog;
import dev.warren.worker.control.ControlAnswers;
import dev.warren.worker.control.ControlCommands;
import dev.warren.worker.control.ControlConsumer;
import dev.warren.worker.control.ControlSubjects;
import dev.warren.worker.control.HeldTasks;
import dev.warren.worker.control.InspectCommands;
import dev.warren.worker.control.RequestInfo;
import dev.warren.worker.control.WorkerPauses;
import dev.warren.worker.control.WorkerStats;
import dev.warren.worker.event.Events;
import dev.warren.worker.event.TaskEvents;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The parts that handle clients' commands.
 *
 * @param logs the commands that were sent while the worker was not connected
 */
record ControlParts(ControlConsumer consumer, List<CommandLog> logs, ControlAnswers answers) {

  /**
   * @param background runs commands that wait for the broker
   * @param shutdown begins the graceful shutdown of the worker
   */
  static ControlParts assemble(
      WorkerContext context,
      ControlSubjects subjects,
      Events events,
      TaskEvents taskEvents,
      Executor background,
      Runnable shutdown) {
    LamportClock lamport = context.lamport();
    ControlAnswers answers =
        new ControlAnswers(
            context.broker(),
            context.wire(),
            context.worker(),
            subjects.replies()::isAllowed,
            lamport);
    WorkerPauses pauses =
        new WorkerPauses(subjects.consumers(), context.clock(), context.timer(), background);
    ControlCommands control = new ControlCommands(subjects, events, taskEvents, pauses, shutdown);
    AllowedCommands allowed = new AllowedCommands(context.properties().control().allow());
    InspectCommands inspect = inspect(context, subjects, events, taskEvents, allowed);
    CommandDispatcher commands =
        new CommandDispatcher(lamport, inspect, control, allowed, answers, background);
    return new ControlParts(
        new ControlConsumer(context.broker(), context.wire(), context.worker(), commands::execute),
        logs(context, control, pauses, allowed),
        answers);
  }

  static ControlSubjects subjects(SettlementParts settle, SlotParts slot, ConsumeParts consume) {
    return new ControlSubjects(
        slot.running(),
        slot.jobs().revocations(),
        new HeldTasks(consume.mover(), consume.unsettled(), settle.shared(), settle.replies()),
        consume.consumers(),
        settle.replies(),
        slot.jobs().registry(),
        slot.jobs().executor(),
        slot.claims());
  }

  private static InspectCommands inspect(
      WorkerContext context,
      ControlSubjects subjects,
      Events events,
      TaskEvents taskEvents,
      AllowedCommands allowed) {
    WorkerStats stats =
        new WorkerStats(
            context.broker(),
            context.properties(),
            subjects.consumers(),
            subjects.executor(),
            taskEvents,
            context.lamport());
    RequestInfo info =
        new RequestInfo(context.wire(), subjects.registry().secrets(), context.worker());
    return new InspectCommands(
        subjects, info, stats, context.worker(), events, context.lamport(), allowed);
  }

  private static List<CommandLog> logs(
      WorkerContext context,
      ControlCommands control,
      WorkerPauses pauses,
      AllowedCommands allowed) {
    if (!context.broker().settings().streams()) {
      return List.of();
    }
    CommandLog revocations =
        new CommandLog(
            context.broker(),
            context.wire(),
            Topology.REVOCATIONS,
            Topology::declareRevocations,
            control::repeat,
            () -> {});
    if (!allowed.containsPauses()) {
      return List.of(revocations);
    }
    return List.of(
        revocations,
        new CommandLog(
            context.broker(),
            context.wire(),
            WorkerTopology.PAUSES,
            WorkerTopology::declarePauses,
            control::repeat,
            pauses::enforce));
  }

  void start() {
    consumer.start();
    logs.forEach(CommandLog::start);
    if (logs.isEmpty()) {
      consumer.listenFirst(PauseLog.REPEATED_EVERY.plusSeconds(1)); // for the pauses that hold now
    }
  }

  void stop() {
    consumer.stop();
    logs.forEach(CommandLog::stop);
  }
}
