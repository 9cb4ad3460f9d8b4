package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Generates commands that correct paid orders and collect the price difference. */
final class CorrectionCommandGenerator {
  private final SeededRandom random;
  private final GeneratorContext context;

  CorrectionCommandGenerator(SeededRandom random, GeneratorContext context) {
    this.random = random;
    this.context = context;
  }

  Command nextCommand(int event, OrderView order) {
    if (order.owed() > 0 && random.chance(60)) {
      long amount = random.chance(70) ? order.owed() : random.between(0, 9000);
      return new RecordPayment(
          event, order.reference(), "till-" + random.between(1, 9), random.chance(95), amount);
    }
    if (order.isCorrected() && !order.wasCaptured() && random.chance(50)) {
      String payment = random.chance(50) ? order.payment() : "transfer";
      return new RecordPayment(
          event, order.reference(), payment, random.chance(95), random.between(0, 9000));
    }
    int kind = random.between(1, 10);
    List<OrderItem> returnedItems = kind <= 8 ? randomReturnedItems(order) : List.of();
    List<NewPlace> newPlaces = kind >= 5 && kind <= 9 ? randomNewPlaces(order) : List.of();
    long keptAmount = random.chance(60) ? 0 : random.between(random.onceIn(40) ? -1 : 0, 1500);
    long allowance = kind == 10 || random.onceIn(20) ? random.between(0, 2000) : 0;
    int corrections = order.corrections().count() - (random.onceIn(25) ? 1 : 0);
    return new CorrectOrder(
        event,
        order.reference(),
        corrections,
        returnedItems,
        newPlaces,
        keptAmount,
        allowance,
        storesFacts() || random.onceIn(100) ? randomTickets(order, returnedItems) : List.of());
  }

  boolean storesFacts() {
    return VersionedFeature.ISSUED_FACTS.isEnabledAt(context.featureVersion());
  }

  /** Mostly some tickets of the returned places; at times one that stays, or does not exist. */
  private List<Integer> randomTickets(OrderView order, List<OrderItem> returnedItems) {
    List<Integer> numbers = new ArrayList<>();
    IssuedFacts facts = Objects.requireNonNullElse(order.issued(), IssuedFacts.NOTHING);
    for (OrderItem item : returnedItems) {
      List<IssuedTicket> tickets =
          facts.tickets().stream().filter(ticket -> ticket.line().matches(item)).toList();
      if (!tickets.isEmpty() && random.chance(50)) {
        numbers.add(random.oneOf(tickets).number());
      }
    }
    if (random.onceIn(25)) {
      numbers.add(random.between(0, 5));
    }
    return numbers;
  }

  /** Facts that fit the order; at times stale, unreadable or contradicting ones. */
  Command conversion(int event, OrderView order) {
    long total = order.total() + (random.onceIn(15) ? 1 : 0);
    IssuedFacts sale = IssuedFacts.ofSale(order.lines(), total, order.openedWallMillis());
    IssuedFacts facts =
        order.hasTickets() != random.onceIn(15) ? sale : sale.ended(order.changedWallMillis());
    ConvertOrder command =
        OrderConversion.command(event, order, random.onceIn(8) ? IssuedFacts.NOTHING : facts);
    return new ConvertOrder(
        event,
        order.reference(),
        command.changedWallMillis() - (random.onceIn(20) ? 1 : 0),
        command.corrections() + (random.onceIn(20) ? 1 : 0),
        command.transfers() + (random.onceIn(20) ? 1 : 0),
        random.onceIn(20) ? Bytes.copyOf(new byte[] {1, 7}) : command.facts());
  }

  private List<OrderItem> randomReturnedItems(OrderView order) {
    List<OrderItem> items = new ArrayList<>();
    boolean all = random.onceIn(8);
    for (OrderLine line : order.lines()) {
      if (all || random.chance(items.isEmpty() ? 60 : 25)) {
        int quantity = all ? line.quantity() : random.between(1, line.quantity());
        String type = random.chance(50) ? "" : line.ticketType();
        items.add(new OrderItem(line.event(), line.object(), quantity, type));
      }
    }
    if (random.onceIn(40)) {
      items.add(new OrderItem(order.event(), random.between(-1, 20), random.between(0, 2), ""));
    }
    return items;
  }

  private List<NewPlace> randomNewPlaces(OrderView order) {
    List<NewPlace> places = new ArrayList<>();
    for (EventView event : context.events()) {
      boolean near = event.group().equals(order.group());
      if (near ? random.chance(order.hasEvent(event.event()) ? 90 : 30) : random.onceIn(60)) {
        int count = random.between(1, 2);
        for (int tries = 0; tries < 8 && count > 0; tries++) {
          int object = random.between(0, event.venue().objectCount() - 1);
          if (ObjectOwners.isFree(event, object) || random.onceIn(12)) {
            places.add(randomNewPlace(event, object));
            count--;
          }
        }
      }
    }
    return places;
  }

  private NewPlace randomNewPlace(EventView event, int object) {
    List<TicketType> types = event.prices().ticketTypes();
    String type = types.isEmpty() || random.chance(50) ? "" : random.oneOf(types).key();
    int quantity = ObjectOwners.isArea(event, object) ? random.between(1, 2) : 1;
    long price = random.chance(60) ? NewPlace.CURRENT : random.between(0, 6000);
    return new NewPlace(new OrderItem(event.event(), object, quantity, type), price);
  }
}
