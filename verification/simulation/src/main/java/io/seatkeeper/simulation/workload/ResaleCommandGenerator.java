package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.CancelOrder;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderCommand.VoidOrder;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.HideTicketTypes;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.command.WaitingListCommand.SuspendOffer;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Generates sold-out events with waiting lists, returns and transfers. */
final class ResaleCommandGenerator {
  private final SeededRandom random;
  private final GeneratorContext context;
  private final GeneratorClock clock;
  private final WaitingRoomCommandGenerator rooms;
  private int orders;

  ResaleCommandGenerator(
      SeededRandom random,
      GeneratorContext context,
      GeneratorClock clock,
      WaitingRoomCommandGenerator rooms) {
    this.random = random;
    this.context = context;
    this.clock = clock;
    this.rooms = rooms;
  }

  /** The commands of one person, at least one; the shard must have an event. */
  List<Command> nextCommands() {
    EventView event =
        random.chance(85) ? context.events().getFirst() : random.oneOf(context.events());
    int kind = random.between(1, 100);
    boolean open = event.waitingList().header().mode() == Mode.OPEN;
    if (kind <= (open ? 2 : 15)) {
      return List.of(
          new SetWaitingList(
              event.event(), open ? random.oneOf(List.of(Mode.values())) : Mode.OPEN),
          new Command.SetSaleState(event.event(), SaleState.ON_SALE));
    }
    if (random.chance(6) && !event.prices().isFree()) {
      return List.of(limitTiers(event));
    }
    List<Integer> freeObjects =
        IntStream.range(0, event.venue().objectCount())
            .filter(object -> isForSale(event, object))
            .boxed()
            .toList();
    if (kind <= 25 && !freeObjects.isEmpty()) {
      return buy(event, freeObjects);
    }
    List<WaitingListEntry> offers = event.waitingList().offers();
    if (kind <= 45 && !offers.isEmpty()) {
      return respondToOffer(event, random.oneOf(offers));
    }
    List<OrderView> bookedOrders =
        context.orders(event.event()).stream().filter(order -> order.state().isBooked()).toList();
    if (kind > 65 && !bookedOrders.isEmpty()) {
      // Standing tickets of a channel are rare, and the only ones that cannot be returned.
      List<OrderView> ofChannels =
          bookedOrders.stream().filter(order -> standsInAChannel(event, order)).toList();
      if (!ofChannels.isEmpty() && random.chance(70)) {
        return List.of(changeTicketOrOrder(event, random.oneOf(ofChannels)));
      }
      return List.of(changeTicketOrOrder(event, random.oneOf(bookedOrders)));
    }
    return List.of(
        random.chance(90)
            ? joinWaitingList(event)
            : new LeaveWaitingList(event.event(), random.between(1, 40)));
  }

  private static boolean standsInAChannel(EventView event, OrderView order) {
    return order.lines().stream()
        .anyMatch(line ->
            line.event() == event.event()
                && event.venue().areaOf(line.object()) >= 0
                && event.bookedInAllotment(line.object(), "", order.reference()) == 0);
  }

  /** Leaves few tickets in any tier, or hides some types. */
  private Command limitTiers(EventView event) {
    Prices prices = event.prices();
    if (random.chance(25)) {
      return new HideTicketTypes(
          event.event(),
          prices.ticketTypes().stream()
              .map(Prices.TicketType::key)
              .filter(_ -> random.chance(40))
              .toList());
    }
    List<Prices.TicketType> types =
        prices.ticketTypes().stream()
            .map(type ->
                new Prices.TicketType(
                    type.key(),
                    type.name(),
                    new Prices.Tier(
                        Math.max(1, event.ticketsOrdered(type.key()) + random.oneOf(0, 0, 1, 2, 8)),
                        0,
                        0,
                        type.tier().after())))
            .toList();
    return new Command.SetPrices(
        event.event(),
        new Prices(
            prices.currency(),
            prices.feePerTicket(),
            prices.feePerOrder(),
            types,
            prices.prices()));
  }

  private static boolean isForSale(EventView event, int object) {
    return event.stateByte(object) == EventView.FREE && freeCapacity(event, object) > 0;
  }

  private static int freeCapacity(EventView event, int object) {
    return event.venue().areaOf(object) < 0
        ? 1
        : event.venue().object(object).capacity()
            - event.areaHeld(object)
            - event.areaBooked(object);
  }

  /** A purchase, or a booking of most that is left. */
  private List<Command> buy(EventView event, List<Integer> freeObjects) {
    boolean all = freeObjects.size() > 8 && random.chance(30);
    int first = all ? 0 : random.nextIndex(freeObjects.size());
    int[] objects =
        freeObjects.stream()
            .skip(first)
            .limit(all ? freeObjects.size() - 2 : random.between(1, 3))
            .mapToInt(Integer::intValue)
            .toArray();
    int[] quantities =
        IntStream.of(objects)
            .map(object ->
                all || random.chance(30)
                    ? freeCapacity(event, object)
                    : Math.min(3, freeCapacity(event, object)))
            .toArray();
    List<Selection> selections =
        List.of(Selection.withQuantities(event.event(), objects, quantities));
    if (all) {
      return List.of(
          new Command.BookObjects(0, "block-" + ++orders, "", selections, ChannelAccess.EVERY));
    }
    TokenLease lease =
        new TokenLease(
            random.anyLong(), event.workspace(), clock.logMillis() + 5000, "fan-" + orders);
    List<Command> commands = new ArrayList<>(pay(event, lease.token()));
    HoldObjects hold = new HoldObjects(lease, selections, ChannelAccess.EVERY);
    boolean atomic =
        VersionedFeature.PURCHASES.isEnabledAt(context.featureVersion()) && orders % 2 == 0;
    commands.addFirst(
        atomic ? new StartPurchase(hold, (OpenOrder) commands.removeFirst(), "") : hold);
    return commands;
  }

  private List<Command> pay(EventView event, long token) {
    String order = "resale-" + ++orders;
    boolean free = event.prices().isFree();
    List<Command> commands = new ArrayList<>();
    commands.add(
        new OpenOrder(
            event.event(),
            order,
            token,
            List.of(),
            clock.logMillis() + 5000,
            order,
            Caller.ORGANISER));
    if (random.chance(15)) {
      return commands;
    }
    commands.add(new ConfirmOrder(event.event(), order, free ? "" : "pay-" + order));
    if (!free && random.chance(75)) {
      commands.add(new RecordPayment(event.event(), order, "pay-" + order));
    }
    return commands;
  }

  private List<Command> respondToOffer(EventView event, WaitingListEntry entry) {
    if (random.chance(10)) {
      return List.of(new SuspendOffer(event.event(), entry.token()));
    }
    if (entry.status() == Status.ALLOCATED && random.chance(80)) {
      return List.of(
          new StartOffer(
              event.event(),
              entry.id(),
              entry.token() + (random.chance(5) ? 1 : 0),
              clock.logMillis() + random.between(-500, 20_000)));
    }
    return random.chance(75)
        ? pay(event, entry.token())
        : List.of(new LeaveWaitingList(event.event(), entry.id()));
  }

  private Command joinWaitingList(EventView event) {
    List<String> categories = new ArrayList<>();
    while (random.chance(40)) {
      categories.add(
          random.chance(98) ? random.oneOf(event.venue().categories()).key() : "unknown");
    }
    Demand demand =
        new Demand(
            random.oneOf(1, 1, 1, 1, 2, 2, 2, 3, 6, 6, 0, 20), categories, random.chance(25));
    RoomCommand.Enter visitor = random.chance(50) ? rooms.randomQueueEntry(event) : null;
    long entry = random.between(1, 40);
    return visitor == null
        ? new JoinWaitingList(event.event(), entry, demand)
        : new JoinWaitingList(event.event(), entry, demand, visitor.slip(), visitor.proof());
  }

  private Command changeTicketOrOrder(EventView event, OrderView order) {
    if (order.awaitsPayment() && random.chance(90)) {
      return random.chance(60)
          ? new RecordPayment(event.event(), order.reference(), order.payment())
          : new VoidOrder(event.event(), order.reference());
    }
    if (random.chance(6)) {
      return new CancelOrder(event.event(), order.reference());
    }
    OrderLine line = random.oneOf(order.lines());
    int corrections = order.corrections().count() + (random.chance(3) ? 1 : 0);
    TicketAction action =
        random.chance(60)
            ? TicketAction.OFFER_RETURN
            : random.oneOf(List.of(TicketAction.values()));
    List<TicketChange> offers = order.annotations().tickets().offeredTickets();
    if (!offers.isEmpty() && random.chance(40)) {
      TicketChange ticket = random.oneOf(offers);
      return new ChangeTicket(
          ticket.event(),
          order.reference(),
          random.chance(70) ? TicketAction.WITHDRAW_RETURN : TicketAction.EXPIRE_RETURN,
          ticket.object(),
          ticket.ordinal(),
          "",
          corrections,
          0);
    }
    IssuedFacts facts = Objects.requireNonNullElse(order.issued(), IssuedFacts.NOTHING);
    List<IssuedTicket> tickets =
        facts.ticketsOr(order.lines()).stream()
            .filter(ticket -> ticket.line().equals(line.withQuantity(1)))
            .toList();
    int ordinal =
        random.chance(90)
            ? random.oneOf(tickets).ordinal()
            : random.oneOf(0, 1, TicketHistory.MAX_ORDINAL + random.between(-1, 1));
    return new ChangeTicket(
        line.event(),
        order.reference(),
        action,
        line.object(),
        ordinal,
        line.ticketType(),
        corrections,
        action == TicketAction.TRANSFER ? random.between(0, 9) : 0);
  }
}
