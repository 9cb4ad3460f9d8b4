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
      boolean exists = event.has(index);
      ModelRejection.when(!exists, Rejection.OBJECT_UNKNOWN, index);
      NaiveObject object = event.objects.get(index);
      ModelRejection.when(
          quantity != 1 && !object.isArea(), Rejection.QUANTITY_INVALID, object.drawn.label());
      return object;
    }
  }

  private record ObjectOfEvent(int event, int object) {}

  /** The object's label; its index when there is no such object in memory. */
  private static String label(@Nullable NaiveEvent event, int index) {
    return event != null && !event.archived() && event.has(index)
        ? event.objects.get(index).drawn.label()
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
    ModelRejection.when(total == 0, Rejection.NOTHING_SELECTED, "");
    ModelRejection.when(total > MAX_OBJECTS, Rejection.TOO_MANY_OBJECTS, MAX_OBJECTS);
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
  List<Pick> pick(List<Selection> selections, @Nullable TokenLease lease) {
    List<Pick> picks = new ArrayList<>();
    Set<ObjectOfEvent> seen = new HashSet<>();
    NaiveEvent first = null;
    for (Selection selection : selections) {
      NaiveEvent event = event(selection.event());
      first = first == null ? event : first;
      if (lease != null) {
        checkWorkspace(lease, event);
      }
      ModelRejection.when(
          !event.group().equals(first.group()), Rejection.EVENTS_IN_DIFFERENT_GROUPS, event.key);
      for (int position = 0; position < selection.size(); position++) {
        int object = selection.object(position);
        if (!seen.add(new ObjectOfEvent(event.number, object))) {
          throw ModelRejection.of(Rejection.OBJECT_REPEATED, label(event, object));
        }
        picks.add(new Pick(event, object, selection.quantity(position)));
      }
    }
    return picks;
  }

  /** A token holds only in its own workspace. A known token's workspace overrides the lease's. */
  void checkWorkspace(TokenLease lease, NaiveEvent event) {
    NaiveToken known = shard.knownToken(lease.token());
    String workspace = known == null ? lease.workspace() : known.workspace;
    ModelRejection.when(
        !event.workspace.equals(workspace), Rejection.TOKEN_OF_ANOTHER_WORKSPACE, event.key);
  }

  NaiveEvent event(int number) {
    return shard.livingToChange(number);
  }

  /** Step 5 for whoever takes an object: for sale, not blocked, in a channel the caller may use. */
  static void checkOnSale(NaiveObject object, ChannelAccess access) {
    checkNotWithdrawn(object);
    ModelRejection.when(
        !channelAllowed(object, access), Rejection.CHANNEL_NOT_ALLOWED, object.drawn.label());
  }

  static void checkNotWithdrawn(NaiveObject object) {
    ModelRejection.when(!object.forSale, Rejection.OBJECT_NOT_FOR_SALE, object.drawn.label());
    ModelRejection.when(object.blocked(), Rejection.OBJECT_BLOCKED, object.drawn.label());
  }

  static boolean channelAllowed(NaiveObject object, ChannelAccess access) {
    return object.isArea() || object.event.openTo(access).opens(object.channel);
  }

  /** Rejects a taken object, or an area without capacity for the quantity. */
  static void checkFree(NaiveObject object, int quantity, ChannelAccess access) {
    String label = object.drawn.label();
    if (object.isArea()) {
      ModelRejection.when(AreaRules.room(object, access) < quantity, Rejection.AREA_FULL, label);
    } else {
      ModelRejection.when(!object.status.equals(FREE), Rejection.OBJECT_NOT_FREE, label);
    }
  }

  /** Step 7: people the buyer would have in each event. */
  static void checkPurchaseLimit(String buyer, List<NaiveEvent> events, List<Pick> picks) {
    for (NaiveEvent event : events) {
      int most = event.settings.purchaseLimit();
      if (most > 0 && !buyer.isEmpty()) {
        long people =
            (long) event.peopleOf(buyer)
                + event.shard.ticketRules.offeredBy(event, buyer)
                + peopleOf(picks, event);
        ModelRejection.when(people > most, Rejection.PURCHASE_LIMIT_EXCEEDED, most);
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

  static int peopleOf(List<Pick> picks, NaiveEvent event) {
    int people = 0;
    for (Pick pick : picks) {
      if (pick.event() == event) {
        NaiveObject object = pick.object();
        people += object.isArea() ? pick.quantity() : object.drawn.capacity();
      }
    }
    return people;
  }
}
