package io.seatkeeper.core.pricing;

import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Selection;
import java.util.ArrayList;
import java.util.List;

/** A hold that has passed its checks, and will be applied just before its order. */
public record PendingHold(List<Selection> selections, ChannelAccess access) {
  public static final PendingHold NONE = new PendingHold(List.of(), ChannelAccess.GENERAL);

  public boolean isNone() {
    return selections.isEmpty();
  }

  public List<OrderItem> toItems(String ticketType) {
    List<OrderItem> items = new ArrayList<>();
    for (Selection selection : selections) {
      for (int i = 0; i < selection.size(); i++) {
        items.add(
            new OrderItem(
                selection.event(), selection.object(i), selection.quantity(i), ticketType));
      }
    }
    return items;
  }

  /** The quantity that it takes of an item's object. */
  public int quantityOf(OrderItem item) {
    for (Selection selection : selections) {
      for (int i = 0; selection.event() == item.event() && i < selection.size(); i++) {
        if (selection.object(i) == item.object()) {
          return selection.quantity(i);
        }
      }
    }
    return 0;
  }
}
