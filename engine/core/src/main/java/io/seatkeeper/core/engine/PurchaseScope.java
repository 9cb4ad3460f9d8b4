package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.state.AreaState;
import io.seatkeeper.core.state.EventState;
import java.util.Arrays;
import java.util.List;

/**
 * The objects of an event that a caller may currently take.
 *
 * @param general whether it includes objects without a channel
 * @param channels the channels open to the caller, in the order in which an area's allotments are
 *     used up
 */
record PurchaseScope(boolean general, boolean everyChannel, List<String> channels) {
  private static final int GENERAL_PLACE = 0;
  private static final PurchaseScope GENERAL = new PurchaseScope(true, false, List.of());
  static final PurchaseScope EVERY = new PurchaseScope(true, true, List.of());

  /** The scope that channels grant, regardless of the sale state. */
  static PurchaseScope of(ChannelAccess access) {
    if (access.everyChannel()) {
      return EVERY;
    }
    return access.channels().isEmpty() && access.includesGeneral()
        ? GENERAL
        : new PurchaseScope(access.includesGeneral(), false, access.channels());
  }

  boolean includes(EventState event, int object) {
    int channel = event.objects().channel(object);
    return channel == 0
        ? general
        : everyChannel || channels.contains(event.channels().name(channel));
  }

  /**
   * Returns the positions of the caller's allotments in the order in which they are used up: the
   * caller's channels, then the general one if allowed. With access to every channel, the general
   * one comes first, then the others in their own order.
   */
  int[] allotmentsInOrder(EventState event, AreaState area) {
    int[] places = new int[area.allotmentCount()];
    int count = 0;
    if (everyChannel) {
      while (count < places.length) {
        places[count] = count++;
      }
      return places;
    }
    for (String channel : channels) {
      int number = event.channels().numberOf(channel);
      int place = number < 0 ? -1 : area.allotmentOf(number);
      if (place > GENERAL_PLACE && !contains(places, count, place)) {
        places[count++] = place;
      }
    }
    if (general) {
      places[count++] = GENERAL_PLACE;
    }
    return Arrays.copyOf(places, count);
  }

  int freeCapacity(EventState event, AreaState area) {
    int room = 0;
    for (int place : allotmentsInOrder(event, area)) {
      room += area.freeCapacity(place);
    }
    return room;
  }

  /** The part of a quantity that would come from the general allotment. */
  int generalQuantity(EventState event, AreaState area, int quantity) {
    int left = quantity;
    for (int place : allotmentsInOrder(event, area)) {
      if (place == GENERAL_PLACE) {
        return Math.clamp(left, 0, area.freeCapacity(place));
      }
      left -= area.freeCapacity(place);
    }
    return 0;
  }

  private static boolean contains(int[] places, int count, int place) {
    for (int i = 0; i < count; i++) {
      if (places[i] == place) {
        return true;
      }
    }
    return false;
  }
}
