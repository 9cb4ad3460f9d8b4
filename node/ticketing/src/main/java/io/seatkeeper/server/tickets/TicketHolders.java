package io.seatkeeper.server.tickets;

import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.state.events.EventArchive;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says who holds each ticket of an order. Check-in, exports, emails and the ticket pages all ask
 * here. Not for event loops.
 */
public final class TicketHolders {

  private final IssuedFactsLookup lookup;
  private final EventArchive events;
  private final PersonalDataStore personalData;

  public TicketHolders(
      IssuedFactsLookup lookup, EventArchive events, PersonalDataStore personalData) {
    this.lookup = lookup;
    this.events = events;
    this.personalData = personalData;
  }

  /** The tickets in the order of the lines, whatever the order's state. */
  public List<HeldTicket> ticketsOf(Shard home, OrderView order) {
    return ticketsOf(home, order, recipients(order));
  }

  /**
   * Omits recipients while personal data is unavailable, because tickets and check-in work without
   * names.
   */
  public List<HeldTicket> ticketsBestEffort(Shard home, OrderView order) {
    return ticketsOf(home, order, personalData.isOpen() ? recipients(order) : List.of());
  }

  private List<StoredRecipient> recipients(OrderView order) {
    return new TicketRecipientStore(personalData)
        .findByOrder(order.workspace(), order.group(), order.reference());
  }

  private List<HeldTicket> ticketsOf(
      Shard home, OrderView order, List<StoredRecipient> recipients) {
    IssuedFacts facts = lookup.factsOf(home, order);
    TicketHistory history = order.annotations().tickets();
    Map<Integer, StoredRecipient> byOrdinal = new HashMap<>();
    Map<Integer, List<StoredRecipient>> invitedByNumber = new HashMap<>();
    for (StoredRecipient record : recipients) {
      int ordinal = history.ordinalAfter(record.recipient().transferId());
      if (ordinal >= 0) {
        byOrdinal.put(ordinal, record);
      } else {
        invitedByNumber
            .computeIfAbsent(
                invitedTicketNumber(record.recipient(), home, facts, history),
                _ -> new ArrayList<>())
            .add(record);
      }
    }
    Function<IssuedTicket, List<TicketPlace>> scannedPlaces = facts.scannedPlaces();
    List<HeldTicket> tickets = new ArrayList<>();
    for (IssuedTicket ticket : facts.ticketsOr(order.lines())) {
      TicketPlace place = ticket.place();
      tickets.add(
          new HeldTicket(
              place,
              ticket.number(),
              ticket.line(),
              scannedPlaces.apply(ticket),
              history.offerOf(place.event(), place.object(), place.ordinal()) != null,
              history.isTransferOrdinal(place.ordinal()),
              byOrdinal.get(place.ordinal()),
              invitedByNumber.getOrDefault(ticket.number(), List.of())));
    }
    return tickets;
  }

  /** An invitation without a number names the place that its ticket had then; 0 if that is gone. */
  private int invitedTicketNumber(
      Recipient invitee, Shard home, IssuedFacts facts, TicketHistory history) {
    if (invitee.number() != null) {
      return invitee.number();
    }
    Predicate<TicketPlace> isInvited =
        place ->
            place.name().equals(invitee.ticket())
                && invitee.event().equals(events.readUnpurged(home, place.event(), EventView::key));
    return Stream.concat(
            facts.tickets().stream().map(IssuedTicket::place).filter(isInvited),
            facts.formerTickets().stream()
                .filter(entry -> isInvited.test(entry.ticket()) && !entry.isTransferred(history))
                .map(IssuedFacts.FormerTicket::replacement))
        .flatMap(place -> facts.tickets().stream().filter(ticket -> ticket.place().equals(place)))
        .map(IssuedTicket::number)
        .findFirst()
        .orElse(0);
  }
}
