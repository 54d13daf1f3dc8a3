package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.dispatch.OutboxRelay;
import dev.warren.engine.intake.IntakeRows.Arrival;
import dev.warren.engine.task.CallerContext;
import dev.warren.engine.task.Claim;
import dev.warren.engine.task.Flow;
import dev.warren.engine.task.NewRow;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.StoredTask;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.engine.task.TaskOptions;
import dev.warren.engine.task.TaskState;
import dev.warren.rabbit.connection.OncePerMinute;
import dev.warren.schedule.Hash;
import dev.warren.wire.RefusalException;
import dev.warren.wire.StrictJson;
import dev.warren.wire.Turn;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Stores the calls from the intake, publishes them, and answers. Thread-safe; blocks.
 *
 * <ol>
 *   <li><b>I1</b> A message is answered and acknowledged after the commit of its tasks. If it comes
 *       again, it changes nothing.
 *   <li><b>I2</b> While the database is away or full, calls wait on the broker.
 *   <li><b>I3</b> A call that is refused becomes a failed task, and delays no other.
 * </ol>
 */
final class IntakeWriter {

  private static final int MOST_ROWS = 1000;

  private static final Logger log = LoggerFactory.getLogger(IntakeWriter.class);

  private final OfferRules rules;
  private final IntakeRows store;
  private final TaskCapacity capacity;
  private final OutboxRelay relay;
  private final Answers answers;
  private final Clock clock;
  private final OncePerMinute logLimit = new OncePerMinute();

  private final ScheduleActions schedules;
  private final EagerStart eager;

  IntakeWriter(
      OfferRules rules,
      IntakeRows store,
      TaskCapacity capacity,
      OutboxRelay relay,
      Answers answers,
      ScheduleActions schedules,
      EagerStart eager,
      Clock clock) {
    this.eager = eager;
    this.schedules = schedules;

    this.rules = rules;
    this.store = store;
    this.capacity = capacity;
    this.relay = relay;
    this.answers = answers;
    this.clock = clock;
  }

  /**
   * Takes the change of a schedule from the engine's own application. Any thread may call this.
   *
   * @throws IllegalArgumentException if it is refused
   */
  void take(Offer change) {
    changeSchedule(change)
        .ifPresent(
            why -> {
              throw new IllegalArgumentException(why);
            });
  }

  /** Returns why the change is refused. Only then does it leave a task. */
  private Optional<String> changeSchedule(Offer offer) {
    JsonNode entry = null;
    String why;
    try {
      entry = StrictJson.read(offer.entry());
      rules.prepare(entry.path("args"));
      schedules.change(offer.message(), entry);
      return Optional.empty();
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RefusalException e) {
      why = e.inWords();
    } catch (IllegalArgumentException | NotAcceptedException e) {
      why = String.valueOf(e.getMessage());
    } catch (RuntimeException e) {
      log.error("Failed to change a schedule by entry {}; it is refused", offer.id(), e);
      why = "the engine has failed; see its log";
    }
    Instant now = DatabaseTime.micros(clock.instant());
    String id = entry == null ? "" : entry.at("/kwargs/schedule").asString("");
    String refusal = "schedule '%s' is not changed: %s".formatted(id, why);
    store.add(List.of(rules.refused(offer, entry, refusal, now)), now);
    return Optional.of(refusal);
  }

  /** Takes one call or more. Throws if they have to come again. */
  void write(List<Offer> offers) {

    if (!offers.stream().allMatch(Offer::changesSchedule)) {
      capacity.require(1);
    }
    IdentityHashMap<Offer, String> refused = new IdentityHashMap<>();
    Set<String> absent = new HashSet<>();
    Map<UUID, Offer> batch = new LinkedHashMap<>();
    for (Offer offer : offers) {
      if (offer.changesSchedule()) {
        changeSchedule(offer).ifPresent(why -> refused.put(offer, why));
        continue;
      }
      if (batch.size() == MOST_ROWS || batch.containsKey(offer.id())) {
        store(batch.values(), absent, refused, false);
        batch.clear();
      }
      batch.put(offer.id(), offer);
    }
    Recipient sender = offers.get(0).message();
    boolean isLoneOwnCall = offers.size() == 1 && sender != null && sender.within() != null;
    if (batch.isEmpty() || !store(batch.values(), absent, refused, isLoneOwnCall)) {
      answer(offers, refused);
    }
    FailPoint.INTAKE_ANSWERED.hit();
  }

  /** Returns whether it has answered too, as an {@link EagerStart} does. */
  private boolean store(
      Collection<Offer> offers, Set<String> absent, Map<Offer, String> refused, boolean mayStart) {
    Instant now = DatabaseTime.micros(clock.instant());
    try {
      List<Arrival> arrivals =
          offers.stream().map(offer -> leased(rules.judge(offer, now, absent))).toList();
      if (mayStart && storeEagerly(List.copyOf(offers), arrivals.get(0), now)) {
        return true;
      }
      publish(
          commit(offers, arrivals, now, refused).stream()
              .flatMap(added -> Stream.ofNullable(claim(added, now)))
              .toList());
    } catch (StoreUnavailableException | BrokerUnavailableException e) {
      throw e;
    } catch (RuntimeException e) {
      if (offers.size() > 1) {
        offers.forEach(offer -> store(List.of(offer), absent, refused, false));
        return false;
      }
      Offer offer = offers.iterator().next();
      log.error("Failed to store task {}; it is refused", offer.id(), e);
      Offer anonymous =
          new Offer(offer.id(), offer.entry(), offer.message(), null, null, offer.fromCelery());
      commit(
          offers,
          List.of(
              rules.refused(
                  anonymous, null, "the store cannot hold this call; see the engine's log", now)),
          now,
          refused);
    }
    return false;
  }

  /** Returns false if the task does not suit, and nothing is done. */
  private boolean storeEagerly(List<Offer> offer, Arrival arrival, Instant now) {
    NewRow row = arrival.row();
    Claim claim = claim(arrival, now);
    if (claim == null || IntakeRows.mayBeKnown(arrival) || !eager.suits(row)) {
      return false;
    }
    eager.publishAndInsert(
        row.task(),
        () -> publish(List.of(claim)),
        task -> {
          NewRow changed = new NewRow(task, row.args(), row.kwargs(), row.publishAt(), true, null);
          IdentityHashMap<Offer, String> refused = new IdentityHashMap<>();
          List<Arrival> added =
              commit(offer, List.of(new Arrival(changed, arrival.recipient(), null)), now, refused);
          answer(offer, refused);
          return !added.isEmpty();
        });
    return true;
  }

  /** Returns null unless the task is {@link #leased}. */
  private static @Nullable Claim claim(Arrival arrival, Instant now) {
    NewRow row = arrival.row();
    Instant until = row.publishAt();
    return row.task().state() == TaskState.QUEUED && until != null && until.isAfter(now)
        ? row.claim()
        : null;
  }

  /** A task that can go to its queue at once is stored with this engine's lease. */
  private Arrival leased(Arrival arrival) {
    NewRow row = arrival.row();
    Instant lease =
        arrival.refusal() == null && row.isReady() ? relay.leaseFor(row.task().queue()) : null;
    return lease == null
        ? arrival
        : new Arrival(row.leasedUntil(lease, true), arrival.recipient(), null);
  }

  /** Returns the tasks that are new, and not refused. */
  private List<Arrival> commit(
      Collection<Offer> offers, List<Arrival> arrivals, Instant now, Map<Offer, String> refused) {
    Map<UUID, IntakeRows.Known> known = store.add(arrivals, now);
    FailPoint.INTAKE_COMMITTED.hit();
    List<Arrival> added = new ArrayList<>();
    List<Arrival> others = new ArrayList<>();
    Iterator<Offer> each = offers.iterator();

    for (Arrival arrival : arrivals) {
      Offer offer = each.next();
      IntakeRows.Known earlier = known.get(arrival.id());
      String why = earlier == null ? null : rules.difference(arrival, earlier);
      if (why != null) {
        others.add(underNewId(arrival, why, now));
        refused.put(offer, why);
      } else if (earlier == null && arrival.refusal() != null) {
        refused.put(offer, arrival.refusal());
      } else if (earlier == null) {

        added.add(arrival);
      }
    }

    if (!others.isEmpty()) {
      store.add(others, now);
    }
    return added;
  }

  /** The id depends on the call only, so a message that comes again adds no second refusal. */
  private static Arrival underNewId(Arrival arrival, String why, Instant now) {
    NewRow row = arrival.row();
    StoredTask task =
        StoredTask.submitted(
            Hash.uuid(
                arrival.id(),
                row.task().task()
                    + row.args()
                    + row.kwargs()
                    + CallerContext.of(row.task().options())),
            row.task().task(),
            row.task().queue(),
            searchable(row.task().options()),
            now,
            null);
    return new Arrival(NewRow.due(task, row.args(), row.kwargs()), arrival.recipient(), why);
  }

  /** Keeps the labels and the key, by which an erasure finds a call. */
  private static TaskOptions searchable(TaskOptions options) {
    return TaskOptions.NONE
        .with(draft -> draft.labels = options.labels())
        .withFlow(Flow.NONE.with(new Turn(options.flow().key(), List.of())));
  }

  private void publish(List<Claim> claims) {
    try {
      relay.publishNew(claims);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the leases end, and a relay takes over
    }
  }

  /** A refusal names its call by the place in the message, because two calls may have one id. */
  private void answer(List<Offer> offers, Map<Offer, String> refused) {
    Map<Recipient, Integer> places = new HashMap<>();
    Map<Recipient, Map<String, String>> messages = new LinkedHashMap<>();
    for (Offer offer : offers) {
      String why = refused.get(offer);
      if (why != null && logLimit.tryAcquire("refused")) {
        log.warn("Refused task {} from the intake; it is stored as failed: {}", offer.id(), why);
      }
      if (offer.message() != null) {
        Map<String, String> refusals =
            messages.computeIfAbsent(offer.message(), first -> new HashMap<>());
        int place = places.merge(offer.message(), 1, Integer::sum) - 1;
        if (why != null) {
          refusals.put(String.valueOf(place), why);
        }
      }
    }
    messages.forEach(
        (to, refusals) -> answers.answer(to, Map.of("room", capacity.room(), "refused", refusals)));
  }
}
