package io.seatkeeper.simulation.world;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderLine;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.List;

/** Makes the commands of clerks who change paid orders, and of tills that take the difference. */
final class CorrectionCommands {
  private final Dice dice;
  private final Scene scene;

  CorrectionCommands(Dice dice, Scene scene) {
    this.dice = dice;
    this.scene = scene;
  }

  Command next(int event, OrderView order) {
    if (order.owed() > 0 && dice.chance(60)) {
      long amount = dice.chance(70) ? order.owed() : dice.between(0, 9000);
      return new RecordPayment(
          event, order.reference(), "till-" + dice.between(1, 9), dice.chance(95), amount);
    }
    if (order.isCorrected() && !order.isTaken() && dice.chance(50)) {
      String payment = dice.chance(50) ? order.payment() : "transfer";
      return new RecordPayment(
          event, order.reference(), payment, dice.chance(95), dice.between(0, 9000));
    }
    int kind = dice.between(1, 10);
    List<OrderItem> returned = kind <= 8 ? returned(order) : List.of();
    List<NewPlace> taken = kind >= 5 && kind <= 9 ? taken(order) : List.of();
    long kept = dice.chance(60) ? 0 : dice.between(dice.onceIn(40) ? -1 : 0, 1500);
    long allowance = kind == 10 || dice.onceIn(20) ? dice.between(0, 2000) : 0;
    int corrections = order.corrections().count() - (dice.onceIn(25) ? 1 : 0);
    return new CorrectOrder(
        event, order.reference(), corrections, returned, taken, kept, allowance);
  }

  private List<OrderItem> returned(OrderView order) {
    List<OrderItem> items = new ArrayList<>();
    boolean all = dice.onceIn(8);
    for (OrderLine line : order.lines()) {
      if (all || dice.chance(items.isEmpty() ? 60 : 25)) {
        int quantity = all ? line.quantity() : dice.between(1, line.quantity());
        String type = dice.chance(50) ? "" : line.ticketType();
        items.add(new OrderItem(line.event(), line.object(), quantity, type));
      }
    }
    if (dice.onceIn(40)) {
      items.add(new OrderItem(order.event(), dice.between(-1, 20), dice.between(0, 2), ""));
    }
    return items;
  }

  private List<NewPlace> taken(OrderView order) {
    List<NewPlace> places = new ArrayList<>();
    for (EventView event : scene.events()) {
      boolean near = event.group().equals(order.group());
      if (near ? dice.chance(order.isIn(event.event()) ? 90 : 30) : dice.onceIn(60)) {
        int wanted = dice.between(1, 2);
        for (int tries = 0; tries < 8 && wanted > 0; tries++) {
          int object = dice.between(0, event.venue().objectCount() - 1);
          if (Places.isFree(event, object) || dice.onceIn(12)) {
            places.add(place(event, object));
            wanted--;
          }
        }
      }
    }
    return places;
  }

  private NewPlace place(EventView event, int object) {
    List<TicketType> types = event.prices().ticketTypes();
    String type = types.isEmpty() || dice.chance(50) ? "" : dice.oneOf(types).key();
    int quantity = Places.isArea(event, object) ? dice.between(1, 2) : 1;
    long price = dice.chance(60) ? NewPlace.CURRENT : dice.between(0, 6000);
    return new NewPlace(new OrderItem(event.event(), object, quantity, type), price);
  }
}
