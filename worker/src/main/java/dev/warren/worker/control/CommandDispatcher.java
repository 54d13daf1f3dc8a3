package dev.warren.worker.control;

import dev.warren.WarrenException.EncodingException;
import dev.warren.transport.ControlBus;
import dev.warren.wire.WireFormat;
import dev.warren.wire.celery.ControlReply;
import dev.warren.wire.celery.ControlRequest;
import dev.warren.wire.codec.OneLine;
import dev.warren.wire.codec.WireMessage;
import dev.warren.worker.slot.Slots;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Executes the remote-control commands of clients, like Celery's workers. {@link InspectCommands}
 * are always answered; {@link ControlCommands} need permission. Anyone who may publish on the
 * virtual host can send commands, so none of them runs code.
 *
 * @see <a href="https://github.com/celery/celery/blob/main/celery/worker/control.py">control.py</a>
 */
public final class CommandDispatcher implements ControlBus.Listener {

  /** A command. */
  @FunctionalInterface
  interface Command {
    /**
     * Executes the command.
     *
     * @return the answer; may be null, or a {@link CompletableFuture} of it
     * @throws IllegalArgumentException if an argument is invalid; the message is the answer
     */
    @Nullable Object execute(CommandArguments arguments);
  }

  private static final Logger log = LoggerFactory.getLogger(CommandDispatcher.class);

  private final Map<String, Command> questions = new LinkedHashMap<>();
  private final Map<String, Command> changes = new LinkedHashMap<>();
  private final AllowedCommands allowed;
  private final Executor background;
  private final ControlSubjects subjects;
  private final ControlBus bus;
  private final WireFormat wire;
  private final ControlCommands control;
  private final WorkerPauses pauses;

  /**
   * @param background runs commands that block for the broker
   * @param shutdown begins the graceful shutdown of the worker
   */
  public CommandDispatcher(
      ControlSubjects subjects,
      ControlBus bus,
      WireFormat wire,
      Executor background,
      Runnable shutdown) {
    this.subjects = subjects;
    this.bus = bus;
    this.wire = wire;
    this.background = background;
    Slots slots = subjects.lifecycle().slots();
    this.allowed = new AllowedCommands(subjects.properties().control().allow());
    this.pauses =
        new WorkerPauses(
            subjects.source(), subjects.queues(), slots.clock(), slots.timer(), background);
    this.control = new ControlCommands(subjects, pauses, shutdown);
    control.addTo(changes);
    new InspectCommands(subjects, wire, allowed).addTo(questions);
  }

  @Override
  public String name() {
    return subjects.properties().name();
  }

  @Override
  public void replay(ControlRequest command) {
    control.repeat(command);
  }

  @Override
  public @Nullable Runnable afterPauses() {
    return allowed.containsPauses() ? pauses::enforce : null;
  }

  /** Executes a command, and answers if the client wants a reply. Does not block. */
  @Override
  public void execute(ControlRequest command) {
    subjects.clock().adjust(command.clock());
    String method = command.method();
    Command question = questions.get(method);
    Command change = changes.get(method);
    if (question != null) {
      run(command, question);
    } else if (change == null) {
      log.debug("command {} is not known here", OneLine.of(method));
      answer(command, error("there is no command '" + OneLine.of(method) + "' here"));
    } else if (!allowed.contains(method)) {
      log.atLevel(command.isToWarren() ? Level.DEBUG : Level.WARN) // such commands are repeated
          .log("command {} is refused: it is not in warren.worker.control.allow", method);
      answer(command, refusal(method));
    } else if (ControlCommands.BLOCKING.contains(method)) {
      runLater(command, change);
    } else {
      run(command, change);
    }
  }

  private void runLater(ControlRequest command, Command change) {
    try {
      background.execute(() -> run(command, change));
    } catch (RejectedExecutionException e) {
      answer(command, error("this worker stops"));
    }
  }

  private void run(ControlRequest command, Command known) {
    Object value; // null is a valid answer, as in Celery
    try {
      value = known.execute(new CommandArguments(command));
    } catch (RuntimeException e) {
      log.warn("Failed to execute command {}: {}", command.method(), OneLine.of(e.toString()));
      value = error(OneLine.of(String.valueOf(e.getMessage())));
    }
    if (value instanceof CompletableFuture<?> later) {
      later.whenComplete(
          (done, failure) -> answer(command, failure == null ? done : error(failure.toString())));
    } else {
      answer(command, value);
    }
  }

  /**
   * Returns a refusal. For {@code revoke_by_stamped_headers} the key is {@code ok}, because
   * Celery's client takes any answer as a success, or raises a KeyError.
   */
  private static Map<String, String> refusal(String method) {
    return method.equals(AllowedCommands.REVOKE_STAMPED)
        ? Map.of(
            "ok", "not done: revoke is not allowed here, add it to warren.worker.control.allow")
        : error(method + " is not allowed here: add it to warren.worker.control.allow");
  }

  private static Map<String, String> error(String why) {
    return Map.of("error", why);
  }

  private void answer(ControlRequest command, @Nullable Object value) {
    ControlRequest.ReplyTo to = command.replyTo();
    if (to == null || (to.exchange().isEmpty() && !subjects.source().mayReplyTo(to.routingKey()))) {
      return;
    }
    WireMessage written;
    try {
      written = wire.writeControlReply(new ControlReply(to.ticket(), name(), value));
    } catch (EncodingException tooLarge) {
      Object error = error(String.valueOf(tooLarge.getMessage()));
      written = wire.writeControlReply(new ControlReply(to.ticket(), name(), error));
    }
    Map<String, @Nullable Object> headers = new LinkedHashMap<>(written.headers());
    headers.put("clock", subjects.clock().forward());
    bus.answer(to, written.withHeaders(headers));
  }
}
