package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.Change;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.ObjectsBooked;
import io.seatkeeper.core.outcome.Outcome.TokenExtended;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.simulation.rule.CacheEvictionRules;
import io.seatkeeper.simulation.workload.TimeShift;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the responses to state-changing requests with an idempotency key. Checks I3: the same key
 * returns the same response throughout the idempotency window.
 */
final class IdempotencyInvariant {
  /** Oldest first. */
  private final Map<Identity, Answer> answers = new LinkedHashMap<>();

  /**
   * Responses that may or may not be cached here since a move: their group, or whether a full cache
   * evicted them, is unknown. They may leave with the next group.
   */
  private final Map<Identity, Answer> unsure = new LinkedHashMap<>();

  private final Predicate<String> isFrozen;
  private boolean movedEver;

  /** Whether a local response must survive the arrival of a copy that belongs to no group. */
  private boolean keepsOwn;

  /** The window that the next request finds: a new one counts from the request after. */
  private long windowMillis = Long.MAX_VALUE / 2;

  private record Identity(long high, long low) {
    static Identity of(RequestKey key) {
      return new Identity(key.identityHigh(), key.identityLow());
    }
  }

  /**
   * An acknowledged response.
   *
   * @param group empty for none, null if unknown
   * @param light whether a full cache may evict it early
   */
  record Answer(
      RequestKey key, Outcome outcome, long logMillis, @Nullable String group, boolean light) {}

  /**
   * @param isFrozen whether a group is frozen for a move
   */
  IdempotencyInvariant(Predicate<String> isFrozen) {
    this.isFrozen = isFrozen;
  }

  /** Records a response and checks it against earlier ones. */
  void note(
      Request request,
      ApplyResult applied,
      @Nullable String group,
      ShardView view,
      List<String> faults) {
    Iterator<Answer> oldest = answers.values().iterator();
    while (oldest.hasNext()) {
      Answer answer = oldest.next();
      if (answer.logMillis() + windowMillis > view.logMillis()) {
        break;
      }
      oldest.remove();
      if (mayBeExported(answer)) {
        markUnsure(answer);
      }
    }
    windowMillis = view.requestWindowMillis();
    keepsOwn = VersionedFeature.TOKEN_RETRIES.isIn(view.behaviourVersion());
    RequestKey key = request.key();
    if (key != null) {
      boolean light =
          view.behaviourVersion() >= CacheEvictionRules.BEHAVIOUR
              && CacheEvictionRules.isLight(request.command());
      note(
          new Answer(key, applied.outcome(), view.logMillis(), group, light),
          applied,
          view,
          faults);
    }
    if (!movedEver && view.requestCount() != answers.size()) {
      faults.add(
          "I3: %d answers were acknowledged, %d are remembered"
              .formatted(answers.size(), view.requestCount()));
    }
  }

  private void note(Answer answer, ApplyResult applied, ShardView view, List<String> faults) {
    RequestKey key = answer.key();
    Identity identity = Identity.of(key);
    Answer earlier = answers.get(identity);
    if (earlier == null) {
      if (applied.repeated()) {
        // A moved answer may be remembered for longer than was promised, not for shorter.
        if (!movedEver) {
          faults.add("I3: answered from memory, though nothing was acknowledged under this key");
        }
      } else if (changedSomething(key, applied, view)) {
        unsure.remove(identity);
        makeRoom(view);
        earlier = answer;
        answers.put(identity, earlier);
      }
    } else if (earlier.key().equals(key)) {
      if (!applied.repeated() || !applied.outcome().equals(earlier.outcome())) {
        faults.add("I3: another outcome than acknowledged: " + earlier.outcome());
      }
    } else if (applied.outcome() instanceof Outcome.Done) {
      faults.add("I3: a key was accepted with another body");
    }
    if (earlier != null) {
      compare(earlier, view, faults);
    }
  }

  /**
   * Evicts the oldest evictable responses, as a full cache does. After a move the cache's size is
   * unknown, so any evictable response may be gone.
   */
  private void makeRoom(ShardView view) {
    boolean mayBeFull = movedEver && view.requestCount() >= view.requestCapacity();
    int left = mayBeFull ? answers.size() : CacheEvictionRules.AT_ONCE;
    Iterator<Answer> oldest = answers.values().iterator();
    while (oldest.hasNext()
        && left > 0
        && (mayBeFull || answers.size() >= view.requestCapacity())) {
      Answer answer = oldest.next();
      if (answer.light()) {
        oldest.remove();
        left--;
        if (mayBeFull || mayBeExported(answer)) {
          markUnsure(answer);
        }
      }
    }
  }

  /** A frozen group's export keeps the responses that its shard evicts afterwards. */
  private boolean mayBeExported(Answer answer) {
    return answer.group() != null && isFrozen.test(answer.group());
  }

  /** The response may still leave with a group, and be repeated on another shard. */
  private void markUnsure(Answer answer) {
    unsure.put(
        Identity.of(answer.key()),
        new Answer(answer.key(), answer.outcome(), answer.logMillis(), null, answer.light()));
  }

  private static void compare(Answer answer, ShardView view, List<String> faults) {
    if (!answer.outcome().equals(view.outcomeOf(answer.key()))) {
      faults.add("I3: the answer under an acknowledged key was forgotten: " + answer.outcome());
    }
  }

  void compare(ShardView view, List<String> faults) {
    answers.values().forEach(answer -> compare(answer, view, faults));
  }

  /** Only responses that changed something must be cached. */
  private static boolean changedSomething(RequestKey key, ApplyResult applied, ShardView view) {
    return switch (applied.outcome()) {
      case Outcome.Refused refused -> false;
      case ObjectsBooked done -> done.objects() > 0;
      case Outcome.StatusChanged done -> done.objects() > 0 || view.outcomeOf(key) != null;
      case Outcome.ObjectsUpdated done -> done.objects() > 0;
      case Outcome.EventUpdated done -> eventChanged(applied);
      case Outcome.EventDeleted done -> view.outcomeOf(key) != null;
      case Outcome.TokenEnded done -> done.objects() > 0 || view.outcomeOf(key) != null;
      case Outcome.OrderDone done -> orderChanged(applied);
      case Outcome.Ticked done -> false;
      case Outcome.CheckpointPassed done -> false;
      case Outcome.ChartChanged done -> view.outcomeOf(key) != null;
      case Outcome.SaleDone done -> view.outcomeOf(key) != null;
      case TokenExtended done -> view.outcomeOf(key) != null;
      case Outcome.RoomDone done -> view.outcomeOf(key) != null;
      case Outcome.BehaviourSwitched done -> view.outcomeOf(key) != null;
      case Outcome.ShardConfigured done -> view.outcomeOf(key) != null;
      case Outcome.EventsNumbered done -> view.outcomeOf(key) != null;
      case Outcome.GroupPlaced done -> view.outcomeOf(key) != null;
      case Outcome.MoveBegun done -> view.outcomeOf(key) != null;
      case Outcome.MoveFinished done -> view.outcomeOf(key) != null;
      case Outcome.MoveAbandoned done -> view.outcomeOf(key) != null;
      case Outcome.GroupFrozen done -> view.outcomeOf(key) != null;
      case Outcome.GroupUnfrozen done -> view.outcomeOf(key) != null;
      case Outcome.GroupChunkStored done -> view.outcomeOf(key) != null;
      case Outcome.GroupActivated done -> view.outcomeOf(key) != null;
      case Outcome.GroupForgotten done -> view.outcomeOf(key) != null;
      case Outcome.Archived done -> view.outcomeOf(key) != null;
      case Outcome.Unarchived done -> view.outcomeOf(key) != null;
      default -> true;
    };
  }

  /** A scheduled sale that opens during the request does not count as an update. */
  private static boolean eventChanged(ApplyResult applied) {
    return applied.changes().stream()
        .anyMatch(
            change ->
                change instanceof Change.EventChanged event
                    && (event.fact() == Change.EventFact.UPDATED
                        || event.fact() == Change.EventFact.BROUGHT_BACK));
  }

  static boolean orderChanged(ApplyResult applied) {
    return applied.changes().stream()
        .anyMatch(
            change ->
                change instanceof Change.OrderChanged order && order.state() != OrderState.EXPIRED);
  }

  /**
   * Removes a group's responses and returns them, with copies of those that belong to no group.
   * Their times are relative to the freeze.
   */
  List<Answer> take(String group, long sinceLogMillis) {
    movedEver = true;
    List<Answer> taken = new ArrayList<>(unsure.values());
    answers
        .entrySet()
        .removeIf(
            entry -> {
              Answer answer = entry.getValue();
              boolean leaves = answer.group() == null || answer.group().equals(group);
              if (leaves || "".equals(answer.group())) {
                taken.add(
                    new Answer(
                        answer.key(),
                        TimeShift.later(answer.outcome(), -sinceLogMillis),
                        sinceLogMillis - answer.logMillis(),
                        answer.group(),
                        answer.light()));
              }
              return leaves;
            });
    taken.stream()
        .filter(answer -> answer.group() == null)
        .forEach(answer -> unsure.put(Identity.of(answer.key()), answer));
    return taken;
  }

  /**
   * Adds another shard's responses. Of two with one identity the later stays, but from behaviour
   * version 15 on, one that belongs to no group replaces nothing.
   */
  void give(List<Answer> given, long logMillis) {
    movedEver = true;
    for (Answer answer : given) {
      Identity identity = Identity.of(answer.key());
      if (keepsOwn && "".equals(answer.group())) {
        continue;
      }
      if (answer.group() == null || answer.group().isEmpty()) {
        answers.remove(identity);
        if (answer.group() == null) {
          unsure.put(identity, answer);
        }
        continue;
      }
      long at = logMillis - Math.max(0, answer.logMillis());
      Answer known = answers.get(identity);
      if (known == null || known.logMillis() < at) {
        answers.put(
            identity,
            new Answer(
                answer.key(),
                TimeShift.later(answer.outcome(), logMillis),
                at,
                answer.group(),
                answer.light()));
      }
    }
    List<Map.Entry<Identity, Answer>> all = new ArrayList<>(answers.entrySet());
    all.sort(Comparator.comparingLong(entry -> entry.getValue().logMillis()));
    answers.clear();
    all.forEach(entry -> answers.put(entry.getKey(), entry.getValue()));
  }
}
