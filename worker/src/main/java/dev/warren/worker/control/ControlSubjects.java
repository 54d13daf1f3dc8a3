package dev.warren.worker.control;

import dev.warren.worker.consume.Consumers;
import dev.warren.worker.execute.TaskExecutor;
import dev.warren.worker.execute.TaskRegistry;
import dev.warren.worker.settle.Replies;
import dev.warren.worker.slot.Revocations;
import dev.warren.worker.slot.RunningTasks;
import dev.warren.worker.slot.TaskClaims;

/** The parts of a worker that commands query and change. */
public record ControlSubjects(
    RunningTasks running,
    Revocations revocations,
    HeldTasks held,
    Consumers consumers,
    Replies replies,
    TaskRegistry registry,
    TaskExecutor executor,
    TaskClaims claims) {}
