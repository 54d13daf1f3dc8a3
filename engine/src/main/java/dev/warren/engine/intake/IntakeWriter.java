package dev.warren.engine.intake;

import dev.warren.WarrenException.BrokerUnavailableException;
import dev.warren.engine.FailPoint;
import dev.warren.engine.db.DatabaseTime;
import dev.warren.engine.db.StoreUnavailableException;
import dev.warren.engine.submit.Acceptor;
import dev.warren.engine.submit.Arrival;
import dev.warren.engine.submit.IdReservations;
import dev.warren.engine.submit.Verdict;
import dev.warren.engine.task.NotAcceptedException;
import dev.warren.engine.task.TaskCapacity;
import dev.warren.wire.RefusalException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The door from the intake to the {@link Acceptor}. Thread-safe; blocks.
 *
 * <ol>
 *   <li><b>I1</b> A message is answered and acknowledged after the commit of its tasks. If it comes
 *       again, it changes nothing.
 *   <li><b>I2</b> While the database is away or full, calls wait on the broker.
 * </ol>
 */
record IntakeWriter(
    OfferRules rules,
    Acceptor acceptor,
    IdReservations reservations,
    TaskCapacity capacity,
    Answers answers,
    ScheduleActions schedules,
    Clock clock) {

  private static final Logger log = LoggerFactory.getLogger(IntakeWriter.class);

  /**
   * Takes the change of a schedule from the engine's own application. Any thread may call this.
   *
   * @throws IllegalArgumentException if it is refused
   */
  void take(Offer change) {
    changeSchedule(change)
        .ifPresent(why -> {
          throw new IllegalArgumentException(why);
        });
  }

  /** Returns why the change is refused. Only then does it leave a task. */
  private Optional<String> changeSchedule(Offer offer) {
    JsonNode entry = null;
    String why;
    try {
      entry = offer.read();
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
    acceptor.accept(List.of(rules.refused(offer, entry, refusal, now)));
    return Optional.of(refusal);
  }

  /** As {@link IdReservations#reserve}. */
  UUID reserveIds(List<Offer> offers) {
    Instant now = DatabaseTime.micros(clock.instant());
    Set<String> absent = new HashSet<>();
    return reservations.reserve(
        offers.stream().map(offer -> rules.judge(offer, now, absent)).toList(), now);
  }

  /** Takes the calls of messages, and answers. Throws if they have to come again. */
  void write(List<Offer> offers) {
    answer(offers, store(offers));
    FailPoint.INTAKE_ANSWERED.hit();
  }

  /** Returns for each call why it is refused, if it is. Throws if they have to come again. */
  List<Optional<String>> store(List<Offer> offers) {
    if (!offers.stream().allMatch(Offer::changesSchedule)) {
      capacity.require(1);
    }
    Instant now = DatabaseTime.micros(clock.instant());
    Set<String> absent = new HashSet<>();
    List<Optional<String>> refusals = new ArrayList<>(offers.size());
    List<Arrival> arrivals = new ArrayList<>(offers.size());
    for (Offer offer : offers) {
      if (offer.changesSchedule()) {
        refusals.add(changeSchedule(offer));
      } else {
        refusals.add(Optional.empty());
        arrivals.add(rules.judge(offer, now, absent));
      }
    }
    Iterator<Verdict> verdicts = acceptor.accept(arrivals).iterator();
    for (int i = 0; i < offers.size(); i++) {
      if (!offers.get(i).changesSchedule()) {
        refusals.set(i, Optional.ofNullable(verdicts.next().refusal()));
      }
    }
    return refusals;
  }

  /** A refusal names its call by the place in the message, because two calls may have one id. */
  private void answer(List<Offer> offers, List<Optional<String>> refused) {
    Map<Recipient, Integer> places = new HashMap<>();
    Map<Recipient, Map<String, String>> messages = new LinkedHashMap<>();
    for (int i = 0; i < offers.size(); i++) {
      Recipient sender = offers.get(i).message();
      if (sender != null) {
        Map<String, String> refusals = messages.computeIfAbsent(sender, first -> new HashMap<>());
        int place = places.merge(sender, 1, Integer::sum) - 1;
        refused.get(i).ifPresent(why -> refusals.put(String.valueOf(place), why));
      }
    }
    messages.forEach(
        (to, refusals) -> answers.answer(to, Map.of("room", capacity.room(), "refused", refusals)));
  }
}
