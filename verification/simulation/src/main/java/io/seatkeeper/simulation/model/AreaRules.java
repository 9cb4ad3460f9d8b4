package io.seatkeeper.simulation.model;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.ObjectUpdate.ChannelCapacity;
import io.seatkeeper.simulation.model.NaiveObject.Share;
import io.seatkeeper.simulation.model.SaleRules.NaiveSale;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Model rules for taking, transferring and releasing standing places in an area's allotments. */
final class AreaRules {
  private AreaRules() {}

  /** The allotments a caller may use, in the order in which they are used up. */
  static List<ChannelCapacity> usableAllotments(NaiveObject area, ChannelAccess access) {
    List<ChannelCapacity> allotments = area.allotments();
    NaiveSale sale = area.event.saleScopeFor(access);
    if (sale.everyChannel()) {
      return allotments;
    }
    List<ChannelCapacity> usable = new ArrayList<>();
    for (String channel : sale.channels()) {
      for (ChannelCapacity allotment : allotments) {
        boolean named = !channel.isEmpty() && allotment.channel().equals(channel);
        if (named && !usable.contains(allotment)) {
          usable.add(allotment);
        }
      }
    }
    if (sale.general()) {
      usable.add(allotments.getFirst());
    }
    return usable;
  }

  static int availableCapacity(NaiveObject area, ChannelAccess access) {
    int room = 0;
    for (ChannelCapacity allotment : usableAllotments(area, access)) {
      room += allotment.capacity() - area.takenInChannel(allotment.channel());
    }
    return room;
  }

  /** Holds (empty order) or books {@code quantity}, for which there is room. */
  static void takePlaces(
      NaiveObject area,
      ChannelAccess access,
      int quantity,
      long token,
      String order,
      String buyer) {
    int left = quantity;
    for (ChannelCapacity allotment : usableAllotments(area, access)) {
      int count = Math.min(left, allotment.capacity() - area.takenInChannel(allotment.channel()));
      addShare(area, allotment.channel(), token, order, buyer, count);
      left -= count;
    }
  }

  /** Turns {@code quantity} that a token holds into an order's booking, within its allotments. */
  static void bookHeld(NaiveObject area, long token, String order, String buyer, int quantity) {
    for (Share left :
        releasePlaces(area, quantity, share -> share.isHold() && share.token == token)) {
      addShare(area, left.channel, 0, order, buyer, left.quantity);
    }
  }

  /**
   * Takes {@code quantity} away from the shares that match: the general allotment first, then the
   * channels in the area's order; in an allotment the buyers by name.
   *
   * @return what was taken away, a share for each part
   */
  static List<Share> releasePlaces(NaiveObject area, int quantity, Predicate<Share> whose) {
    List<Share> releasedShares = new ArrayList<>();
    int left = quantity;
    for (ChannelCapacity allotment : area.allotments()) {
      List<Share> byBuyer = new ArrayList<>(area.shares);
      byBuyer.sort(Comparator.comparing(share -> share.buyer));
      for (Share share : byBuyer) {
        if (share.channel.equals(allotment.channel()) && whose.test(share)) {
          int count = Math.min(left, share.quantity);
          share.quantity -= count;
          left -= count;
          releasedShares.add(
              new Share(share.channel, share.token, share.order, share.buyer, count));
        }
      }
    }
    area.shares.removeIf(share -> share.quantity == 0);
    return releasedShares;
  }

  private static void addShare(
      NaiveObject area, String channel, long token, String order, String buyer, int quantity) {
    if (quantity == 0) {
      return;
    }
    for (Share share : area.shares) {
      if (share.channel.equals(channel)
          && share.token == token
          && share.order.equals(order)
          && share.buyer.equals(buyer)) {
        share.quantity += quantity;
        return;
      }
    }
    area.shares.add(new Share(channel, token, order, buyer, quantity));
  }
}
