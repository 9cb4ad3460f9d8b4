package io.seatkeeper.simulation.model;

import static io.seatkeeper.simulation.model.NaiveObject.FREE;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.simulation.rule.ModelRejection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validation shared by all commands that name objects. */
final class SelectionRules {
  private static final int MAX_OBJECTS = 100;

  private final NaiveShard shard;

  /** One selected object: not yet known to exist. */
  record Pick(NaiveEvent event, int index, int quantity) {
    /** The object, which must exist and be selected in a possible quantity. */
    NaiveObject object() {
      boolean exists = event.hasObject(index);
      ModelRejection.throwIf(!exists, Rejection.OBJECT_UNKNOWN, index);
      NaiveObject object = event.objects.get(index);
      ModelRejection.throwIf(
          quantity != 1 && !object.isArea(), Rejection.QUANTITY_INVALID, object.definition.label());
      return object;
    }
  }

  private record ObjectOfEvent(int event, int object) {}

  /** The object's label; its index when there is no such object in memory. */
  private static String label(@Nullable NaiveEvent event, int index) {
    return event != null && !event.archived() && event.hasObject(index)
        ? event.objects.get(index).definition.label()
        : String.valueOf(index);
  }

  SelectionRules(NaiveShard shard) {
    this.shard = shard;
  }

  /** Step 2: the selections by themselves. */
  void checkShape(List<Selection> selections) {
    int total = 0;
    for (Selection selection : selections) {
      total += selection.size();
    }
    ModelRejection.throwIf(total == 0, Rejection.NOTHING_SELECTED, "");
    ModelRejection.throwIf(total > MAX_OBJECTS, Rejection.TOO_MANY_OBJECTS, MAX_OBJECTS);
    for (Selection selection : selections) {
      for (int position = 0; position < selection.size(); position++) {
        if (selection.quantity(position) < 1) {
          throw ModelRejection.of(
              Rejection.QUANTITY_INVALID,
              label(shard.events.get(selection.event()), selection.object(position)));
        }
      }
    }
  }

  /**
   * Step 3: the events of the selections, one after the other.
   *
   * @param lease the token that wants to hold; null when no token does
   */
  List<Pick> resolveSelections(List<Selection> selections, @Nullable TokenLease lease) {
    List<Pick> picks = new ArrayList<>();
    Set<ObjectOfEvent> seenObjects = new HashSet<>();
    NaiveEvent first = null;
    for (Selection selection : selections) {
      NaiveEvent event = event(selection.event());
      first = first == null ? event : first;
      if (lease != null) {
        checkWorkspace(lease, event);
      }
      ModelRejection.throwIf(
          !event.group().equals(first.group()), Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        if (!seenObjects.add(new ObjectOfEvent(event.number, object))) {
          throw ModelRejection.of(Rejection.OBJECT_REPEATED, label(event, object));
        }
        picks.add(new Pick(event, object, selection.quantity(position)));
      }
    }
    return picks;
  }

  /** A token holds only in its own workspace. A known token's workspace overrides the lease's. */
  void checkWorkspace(TokenLease lease, NaiveEvent event) {
    NaiveToken naiveToken = shard.knownToken(lease.token());
    String workspace = naiveToken == null ? lease.workspace() : naiveToken.workspace;
    ModelRejection.throwIf(
        !event.workspace.equals(workspace), Rejection.TOKEN_OF_ANOTHER_WORKSPACE, event.key);
  }

  NaiveEvent event(int number) {
    return shard.requireUndeletedEvent(number);
  }

  /** Step 5 for whoever takes an object: for sale, not blocked, in a channel the caller may use. */
  static void checkOnSale(NaiveObject object, ChannelAccess access) {
    checkNotWithdrawn(object);
    ModelRejection.throwIf(
        !channelAllowed(object, access), Rejection.CHANNEL_NOT_ALLOWED, object.definition.label());
  }

  static void checkNotWithdrawn(NaiveObject object) {
    ModelRejection.throwIf(
        !object.forSale, Rejection.OBJECT_NOT_FOR_SALE, object.definition.label());
    ModelRejection.throwIf(object.isBlocked(), Rejection.OBJECT_BLOCKED, object.definition.label());
  }

  static boolean channelAllowed(NaiveObject object, ChannelAccess access) {
    return object.isArea() || object.event.saleScopeFor(access).allowsChannel(object.channel);
  }

  /** Rejects a taken object, or an area without capacity for the quantity. */
  static void checkFree(NaiveObject object, int quantity, ChannelAccess access) {
    String label = object.definition.label();
    if (object.isArea()) {
      ModelRejection.throwIf(
          AreaRules.availableCapacity(object, access) < quantity, Rejection.AREA_FULL, label);
    } else {
      ModelRejection.throwIf(!object.status.equals(FREE), Rejection.OBJECT_NOT_FREE, label);
    }
  }

  /** Step 7: people the buyer would have in each event. */
  static void checkPurchaseLimit(String buyer, List<NaiveEvent> events, List<Pick> picks) {
    for (NaiveEvent event : events) {
      int max = event.settings.purchaseLimit();
      if (max > 0 && !buyer.isEmpty()) {
        long people =
            (long) event.quantityOf(buyer)
                + event.shard.ticketRules.quantityOfferedBy(event, buyer)
                + quantityOf(picks, event);
        ModelRejection.throwIf(people > max, Rejection.PURCHASE_LIMIT_EXCEEDED, max);
      }
    }
  }

  /** The events of the selections in their order, also of those that select nothing. */
  List<NaiveEvent> eventsOf(List<Selection> selections) {
    Set<NaiveEvent> events = new LinkedHashSet<>();
    for (Selection selection : selections) {
      events.add(event(selection.event()));
    }
    return List.copyOf(events);
  }

  static int quantityOf(List<Pick> picks, NaiveEvent event) {
    int people = 0;
    for (Pick pick : picks) {
      if (pick.event() == event) {
        NaiveObject object = pick.object();
        people += object.isArea() ? pick.quantity() : object.definition.capacity();
      }
    }
    return people;
  }
}
