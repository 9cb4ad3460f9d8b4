package io.seatkeeper.simulation.check;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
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
  private final Map<Identity, Response> responses = new LinkedHashMap<>();

  /**
   * Responses that may or may not be cached here since a move: their group, or whether a full cache
   * evicted them, is unknown. They may leave with the next group.
   */
  private final Map<Identity, Response> uncertain = new LinkedHashMap<>();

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
   * @param evictable whether a full cache may evict it early
   */
  record Response(
      RequestKey key, Outcome outcome, long logMillis, @Nullable String group, boolean evictable) {}

  /**
   * @param isFrozen whether a group is frozen for a move
   */
  IdempotencyInvariant(Predicate<String> isFrozen) {
    this.isFrozen = isFrozen;
  }

  /** Records a response and checks it against earlier ones. */
  void recordResponse(
      Request request,
      ApplyResult result,
      @Nullable String group,
      ShardView view,
      List<String> faults) {
    Iterator<Response> oldest = responses.values().iterator();
    while (oldest.hasNext()) {
      Response response = oldest.next();
      if (response.logMillis() + windowMillis > view.logMillis()) {
        break;
      }
      oldest.remove();
      if (mayBeExported(response)) {
        markUncertain(response);
      }
    }
    windowMillis = view.requestWindowMillis();
    keepsOwn = VersionedFeature.TOKEN_RETRIES.isEnabledAt(view.featureVersion());
    RequestKey key = request.key();
    if (key != null) {
      boolean light =
          view.featureVersion() >= CacheEvictionRules.FEATURE_VERSION
              && CacheEvictionRules.isEvictable(request.command());
      recordResponse(
          new Response(key, result.outcome(), view.logMillis(), group, light),
          request.command(),
          result,
          view,
          faults);
    }
    if (!movedEver && view.requestCount() != responses.size()) {
      faults.add(
          "I3: %d answers were acknowledged, %d are remembered"
              .formatted(responses.size(), view.requestCount()));
    }
  }

  private void recordResponse(
      Response response, Command command, ApplyResult result, ShardView view, List<String> faults) {
    RequestKey key = response.key();
    Identity identity = Identity.of(key);
    Response earlierResponse = responses.get(identity);
    if (earlierResponse == null) {
      if (result.repeated()) {
        // A moved answer may be remembered for longer than was promised, not for shorter.
        if (!movedEver) {
          faults.add("I3: answered from memory, though nothing was acknowledged under this key");
        }
      } else if (changedSomething(key, command, result, view)) {
        uncertain.remove(identity);
        evictIfFull(view);
        earlierResponse = response;
        responses.put(identity, earlierResponse);
      }
    } else if (earlierResponse.key().equals(key)) {
      if (!result.repeated() || !result.outcome().equals(earlierResponse.outcome())) {
        faults.add("I3: another outcome than acknowledged: " + earlierResponse.outcome());
      }
    } else if (result.outcome() instanceof Outcome.Done) {
      faults.add("I3: a key was accepted with another body");
    }
    if (earlierResponse != null) {
      checkStillCached(earlierResponse, view, faults);
    }
  }

  /**
   * Evicts the oldest evictable responses, as a full cache does. After a move the cache's size is
   * unknown, so any evictable response may be gone.
   */
  private void evictIfFull(ShardView view) {
    boolean mayBeFull = movedEver && view.requestCount() >= view.requestCapacity();
    int left = mayBeFull ? responses.size() : CacheEvictionRules.MAX_EVICTIONS;
    Iterator<Response> oldest = responses.values().iterator();
    while (oldest.hasNext()
        && left > 0
        && (mayBeFull || responses.size() >= view.requestCapacity())) {
      Response response = oldest.next();
      if (response.evictable()) {
        oldest.remove();
        left--;
        if (mayBeFull || mayBeExported(response)) {
          markUncertain(response);
        }
      }
    }
  }

  /** A frozen group's export keeps the responses that its shard evicts afterwards. */
  private boolean mayBeExported(Response response) {
    return response.group() != null && isFrozen.test(response.group());
  }

  /** The response may still leave with a group, and be repeated on another shard. */
  private void markUncertain(Response response) {
    uncertain.put(
        Identity.of(response.key()),
        new Response(
            response.key(), response.outcome(), response.logMillis(), null, response.evictable()));
  }

  private static void checkStillCached(Response response, ShardView view, List<String> faults) {
    if (!response.outcome().equals(view.outcomeOf(response.key()))) {
      faults.add("I3: the answer under an acknowledged key was forgotten: " + response.outcome());
    }
  }

  void checkStillCached(ShardView view, List<String> faults) {
    responses.values().forEach(response -> checkStillCached(response, view, faults));
  }

  /** Only responses that changed something must be cached. */
  private static boolean changedSomething(
      RequestKey key, Command command, ApplyResult result, ShardView view) {
    return switch (result.outcome()) {
      case Outcome.Rejected rejection -> false;
      case ObjectsBooked booking -> booking.objects() > 0;
      case Outcome.StatusChanged change -> change.objects() > 0 || view.outcomeOf(key) != null;
      case Outcome.ObjectsUpdated update -> update.objects() > 0;
      case Outcome.EventUpdated update -> eventChanged(result);
      case Outcome.EventDeleted deletion -> view.outcomeOf(key) != null;
      case Outcome.TokenEnded end -> end.objects() > 0 || view.outcomeOf(key) != null;
      // The change for an expired order's payment attempt looks like an expiry.
      case Outcome.PaymentRecorded payment when payment.state() == OrderState.EXPIRED ->
          view.outcomeOf(key) != null;
      // A conversion publishes no change.
      case Outcome.OrderDone _ when command instanceof ConvertOrder -> view.outcomeOf(key) != null;
      case Outcome.OrderDone order -> orderChanged(result);
      case Outcome.Ticked tick -> false;
      case Outcome.CheckpointPassed checkpoint -> false;
      case Outcome.ChartChanged change -> view.outcomeOf(key) != null;
      case Outcome.SaleDone sale -> view.outcomeOf(key) != null;
      case TokenExtended extension -> view.outcomeOf(key) != null;
      case Outcome.RoomDone room -> view.outcomeOf(key) != null;
      case Outcome.FeatureVersionSwitched versionSwitch -> view.outcomeOf(key) != null;
      case Outcome.ShardConfigured configuration -> view.outcomeOf(key) != null;
      case Outcome.EventsNumbered numbering -> view.outcomeOf(key) != null;
      case Outcome.GroupPlaced placement -> view.outcomeOf(key) != null;
      case Outcome.MoveBegun move -> view.outcomeOf(key) != null;
      case Outcome.MoveFinished move -> view.outcomeOf(key) != null;
      case Outcome.MoveAbandoned move -> view.outcomeOf(key) != null;
      case Outcome.GroupFrozen freeze -> view.outcomeOf(key) != null;
      case Outcome.GroupUnfrozen unfreeze -> view.outcomeOf(key) != null;
      case Outcome.GroupChunkStored chunk -> view.outcomeOf(key) != null;
      case Outcome.GroupActivated activation -> view.outcomeOf(key) != null;
      case Outcome.GroupForgotten erasure -> view.outcomeOf(key) != null;
      case Outcome.Archived archival -> view.outcomeOf(key) != null;
      case Outcome.Unarchived archival -> view.outcomeOf(key) != null;
      default -> true;
    };
  }

  /** A scheduled sale that opens during the request does not count as an update. */
  private static boolean eventChanged(ApplyResult result) {
    return result.changes().stream()
        .anyMatch(change ->
            change instanceof Change.EventChanged event
                && (event.fact() == Change.EventFact.UPDATED
                    || event.fact() == Change.EventFact.BROUGHT_BACK));
  }

  static boolean orderChanged(ApplyResult result) {
    return result.changes().stream()
        .anyMatch(change ->
            change instanceof Change.OrderChanged order
                && (order.state() != OrderState.EXPIRED || order.action() != TicketAction.NONE));
  }

  /**
   * Removes a group's responses and returns them, with copies of those that belong to no group.
   * Their times are relative to the freeze.
   */
  List<Response> extractGroup(String group, long sinceLogMillis) {
    movedEver = true;
    List<Response> result = new ArrayList<>(uncertain.values());
    responses
        .entrySet()
        .removeIf(entry -> {
          Response response = entry.getValue();
          boolean leaves = response.group() == null || response.group().equals(group);
          if (leaves || "".equals(response.group())) {
            result.add(
                new Response(
                    response.key(),
                    TimeShift.shift(response.outcome(), -sinceLogMillis),
                    sinceLogMillis - response.logMillis(),
                    response.group(),
                    response.evictable()));
          }
          return leaves;
        });
    result.stream()
        .filter(response -> response.group() == null)
        .forEach(response -> uncertain.put(Identity.of(response.key()), response));
    return result;
  }

  /**
   * Adds another shard's responses. Of two with one identity the later stays, but from feature
   * version 15 on, one that belongs to no group replaces nothing.
   */
  void importResponses(List<Response> imports, long logMillis) {
    movedEver = true;
    for (Response response : imports) {
      Identity identity = Identity.of(response.key());
      if (keepsOwn && "".equals(response.group())) {
        continue;
      }
      if (response.group() == null || response.group().isEmpty()) {
        responses.remove(identity);
        if (response.group() == null) {
          uncertain.put(identity, response);
        }
        continue;
      }
      long at = logMillis - Math.max(0, response.logMillis());
      Response knownResponse = responses.get(identity);
      if (knownResponse == null || knownResponse.logMillis() < at) {
        responses.put(
            identity,
            new Response(
                response.key(),
                TimeShift.shift(response.outcome(), logMillis),
                at,
                response.group(),
                response.evictable()));
      }
    }
    List<Map.Entry<Identity, Response>> entries = new ArrayList<>(responses.entrySet());
    entries.sort(Comparator.comparingLong(entry -> entry.getValue().logMillis()));
    responses.clear();
    entries.forEach(entry -> responses.put(entry.getKey(), entry.getValue()));
  }
}
