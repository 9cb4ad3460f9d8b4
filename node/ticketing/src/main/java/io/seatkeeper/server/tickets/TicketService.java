package io.seatkeeper.server.tickets;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.auditlog.EventAuditLog;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.tickets.TicketAccess.Holder;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.tickets.TicketBodies.TicketPrice;
import io.seatkeeper.server.tickets.TicketBodies.TicketShow;
import io.seatkeeper.server.tickets.TicketBodies.Tickets;
import io.seatkeeper.server.tickets.TicketBodies.TicketsState;
import io.seatkeeper.server.tickets.TicketEventDetails.PlaceLabels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Generates the tickets of orders on demand. Not for event loops. */
public final class TicketService {
  /** The maximum number of tickets per request, because each must be signed. */
  static final int MAX_TICKETS = 500;

  private final TimeSource time;
  private final OrderService orders;
  private final EventArchive archive;
  private final EventDetailsStore eventDetails;
  private final EventCancellationStore cancellations;
  private final OrganiserProfileStore profiles;
  private final DirectBookings directBookings;
  private final TicketHolders holders;
  private final PersonalDataStore personalData;
  private final TicketAccess access;
  private final TicketKeys keys;
  private final TicketSigner signer = new TicketSigner();

  public TicketService(
      OrderService orders,
      EventArchive archive,
      EventDetailsStore eventDetails,
      EventCancellationStore cancellations,
      OrganiserProfileStore profiles,
      EventAuditLog auditLog,
      TicketHolders holders,
      TicketAccess access,
      PersonalDataStore personalData,
      TimeSource time) {
    this.orders = orders;
    this.archive = archive;
    this.eventDetails = eventDetails;
    this.cancellations = cancellations;
    this.profiles = profiles;
    this.holders = holders;
    this.access = access;
    this.personalData = personalData;
    this.time = time;
    this.keys = new TicketKeys(orders.keyring());
    this.directBookings = new DirectBookings(auditLog);
  }

  /**
   * The places booked under a reference.
   *
   * @param order null for places that were booked without an order
   * @param held the same places with their holders; none without an order
   */
  private record Booking(
      EventMetadata event,
      String reference,
      TicketsState state,
      @Nullable OrderView order,
      List<TicketPlace> places,
      List<HeldTicket> held) {
    boolean matchesName(TicketPlace place, String ticket) {
      return TicketAccess.matchesName(order, place, event.number(), ticket);
    }

    OrderLink link() {
      return order == null ? OrderLink.ORIGINAL : order.link();
    }

    boolean isTransferred(TicketPlace place) {
      return TicketAccess.transferOf(order, place) != null;
    }

    boolean hasTicket(String ticket) {
      return places.stream().anyMatch(place -> matchesName(place, ticket));
    }
  }

  List<TicketBodies.VerificationKey> verificationKeys(String workspace) {
    return keys.accepted(workspace);
  }

  /**
   * The tickets that a request asks for: all of an order, or the one that it names.
   *
   * @throws ProblemException when there is no such order, or it is not the caller's
   */
  Tickets read(Exchange exchange) {
    EventMetadata event = orders.events().find(exchange);
    String reference = resolveReference(event, exchange.param("order"));
    String name = exchange.query("ticket");
    String linkKey = exchange.linkKey();
    Holder holder = access.authorise(exchange, event, reference, name, linkKey);
    Booking booking = findBooking(event, reference, linkKey != null);
    TicketPlace namedPlace = name == null ? null : TicketPlace.parse(event.number(), name);
    if (namedPlace != null && holder == Holder.ORDER_KEY && booking.isTransferred(namedPlace)) {
      throw unknownTicket(namedPlace.name());
    }
    int after = (int) exchange.query("after", 0, Integer.MAX_VALUE, 0);
    return KeyedLinks.forCaller(
        exchange.request(),
        () -> toBody(booking, exchange.buyersOrigin(), name, after, holder, true));
  }

  /**
   * All tickets of an order, for an email to its buyer. They have no SVG paths.
   *
   * @param origin where buyers reach the pages
   * @throws ProblemException when there is no such order
   */
  public Tickets ticketsForEmail(EventMetadata event, String reference, String origin) {
    return toBody(findBooking(event, reference, false), origin, null, 0, Holder.ORDER_KEY, false);
  }

  /**
   * Builds the response for a booking.
   *
   * @param name the requested ticket; null for all
   * @param after the number of tickets to skip
   * @param paths whether to include QR codes as SVG paths
   */
  private Tickets toBody(
      Booking booking,
      String origin,
      @Nullable String name,
      int after,
      Holder holder,
      boolean paths) {
    EventMetadata event = booking.event;
    List<Ticket> tickets =
        new TicketBuilder(booking, origin, holder, paths).buildTickets(name, after);
    boolean more = name == null && booking.places.size() - MAX_TICKETS > after;
    TicketsState state =
        name != null && booking.state == TicketsState.VALID && !booking.hasTicket(name)
            ? TicketsState.CANCELLED
            : booking.state;
    int transferCount =
        holder == Holder.TICKET_KEY
            ? 0
            : (int) booking.places.stream().filter(booking::isTransferred).count();
    String key =
        holder != Holder.TICKET_KEY
            ? Secret.ORDER_KEY.redactIfHidden(
                orders
                    .keysOf(event)
                    .orderKey(
                        OrderKeys.Subject.of(event.group(), booking.reference, booking.order)))
            : null;
    String link =
        key == null
            ? null
            : KeyedLinks.withKey(
                OrderMapper.pagePath(event.key(), booking.reference),
                key,
                KeyedLinks.isUpgraded(event.shard()));
    int resaleCount =
        key == null || booking.order == null
            ? 0
            : booking.order.annotations().tickets().changesOf(TicketAction.RESELL).size();
    Letterhead letterhead = letterhead(event);
    return new Tickets(
        booking.reference,
        event.key(),
        findEventDetails(event, event.number()).map(TicketEventDetails::name).orElse(""),
        state,
        tickets,
        key,
        link,
        link == null ? null : origin + link,
        more ? Integer.toString(after + MAX_TICKETS) : null,
        letterhead.name().isEmpty() ? null : letterhead.name(),
        letterhead.logo().isEmpty() ? null : letterhead.logo(),
        transferCount == 0 ? null : transferCount,
        resaleCount == 0 ? null : resaleCount);
  }

  /** One ticket, for an email to the recipient of its transfer. Its URL is only a path. */
  public Ticket ticketForEmail(EventMetadata event, String reference, TicketPlace place) {
    return new TicketBuilder(findBooking(event, reference, false), "", Holder.TICKET_KEY, false)
        .buildTickets(place.name(), 0)
        .getFirst();
  }

  public Optional<Thumbnail> poster(String picture) {
    return profiles.thumbnails().poster(picture);
  }

  public Letterhead letterhead(EventMetadata event) {
    return profiles.letterhead(event.workspace());
  }

  /** The buyer's name, for a caller who may see the whole order; otherwise empty. */
  String buyerName(Exchange exchange, Tickets tickets) {
    EventMetadata event =
        orders.events().findIncludingDeleted(WorkspaceScope.of(exchange), exchange.param("event"));
    PersonalDataStore.StoredBuyer record =
        tickets.key() == null || !personalData.isOpen()
            ? null
            : personalData.buyer(event.workspace(), event.group(), tickets.order());
    return record == null ? "" : record.buyer().name();
  }

  Letterhead letterhead(Exchange exchange) {
    return letterhead(
        orders.events().findIncludingDeleted(WorkspaceScope.of(exchange), exchange.param("event")));
  }

  /** Normalises the reference of an order; that of a direct booking stays as typed. */
  private static String resolveReference(EventMetadata event, String input) {
    String reference = OrderKeys.normaliseReference(input);
    return event.shard().read(view -> view.order(event.number(), reference) != null)
        ? reference
        : input;
  }

  private Booking findBooking(EventMetadata event, String reference, boolean keyed) {
    try {
      OrderService.LoadedOrder loadedOrder = orders.find(event, reference);
      OrderView order = loadedOrder.order();
      TicketsState state =
          order.hasTickets()
              ? TicketsState.VALID
              : TicketEligibility.awaitsPayment(order)
                  ? TicketsState.UNPAID
                  : TicketsState.CANCELLED;
      if (EventDirectory.isDeleted(loadedOrder.event())) {
        // Another event may have its key by now.
        state = TicketsState.CANCELLED;
      }
      List<HeldTicket> heldTickets = holders.ticketsBestEffort(loadedOrder.event().shard(), order);
      return new Booking(
          loadedOrder.event(),
          reference,
          state,
          order,
          heldTickets.stream().map(HeldTicket::place).toList(),
          heldTickets);
    } catch (ProblemException e) {
      if (!e.problem().is(Rejection.ORDER_UNKNOWN)) {
        throw e;
      }
      List<TicketPlace> directPlaces = DirectBookings.findPlaces(event, reference);
      if (directPlaces.isEmpty() && !keyed) {
        throw e;
      }
      // A key is given out with tickets only. A cancelled event leaves these places booked, so
      // that the shop can still see whom it has to refund.
      TicketsState state =
          directPlaces.isEmpty() || cancellations.isCancelled(event)
              ? TicketsState.CANCELLED
              : TicketsState.VALID;
      return new Booking(event, reference, state, null, directPlaces, List.of());
    }
  }

  private Optional<TicketEventDetails> findEventDetails(EventMetadata home, int event) {
    return Optional.ofNullable(archive.readUnpurged(home.shard(), event, TicketEventDetails::of));
  }

  public static ProblemException unknownTicket(String name) {
    return Problem.of(ProblemCode.TICKET_UNKNOWN, "There is no ticket " + name + " in this order.")
        .withField("ticket")
        .toException();
  }

  private final class TicketBuilder {
    private final Booking booking;
    private final String origin;
    private final boolean paths;
    private final Holder holder;
    private final Map<Integer, Optional<TicketEventDetails>> events = new HashMap<>();
    private final Map<String, TicketShow> showsByEvent = new HashMap<>();
    private final Map<Integer, Long> bookedAt;
    private final long now = time.millis();

    TicketBuilder(Booking booking, String origin, Holder holder, boolean paths) {
      this.booking = booking;
      this.origin = origin;
      this.holder = holder;
      this.paths = paths;
      EventMetadata event = booking.event;
      this.bookedAt =
          booking.order == null
              ? directBookings.bookingTimes(event, booking.reference, booking.places)
              : Map.of();
    }

    /**
     * Returns the valid tickets. A requested ticket that is no longer valid is returned as void.
     *
     * @param after the number of tickets to skip
     */
    List<Ticket> buildTickets(@Nullable String name, int after) {
      List<Ticket> tickets = new ArrayList<>();
      int count = 0;
      for (TicketPlace place :
          booking.state == TicketsState.VALID ? booking.places : List.<TicketPlace>of()) {
        count++;
        boolean wanted =
            name == null
                ? count > after && count - MAX_TICKETS <= after && !booking.isTransferred(place)
                : booking.matchesName(place, name);
        if (wanted) {
          int number = count;
          eventOf(place).ifPresent(event -> tickets.add(buildTicket(event, place, number, true)));
        }
      }
      if (name != null && tickets.isEmpty()) {
        tickets.add(buildVoidTicket(name));
      }
      return tickets;
    }

    private Ticket buildVoidTicket(String name) {
      TicketPlace place = TicketPlace.parse(booking.event.number(), name);
      TicketEventDetails event = place == null ? null : eventOf(place).orElse(null);
      if (place == null || event == null || place.object() >= event.venue().objectCount()) {
        throw unknownTicket(name);
      }
      return buildTicket(event, place, 0, false);
    }

    private Optional<TicketEventDetails> eventOf(TicketPlace place) {
      return events.computeIfAbsent(
          place.event(), number -> findEventDetails(booking.event, number));
    }

    private Ticket buildTicket(
        TicketEventDetails event, TicketPlace place, int count, boolean valid) {
      String code = valid && Secret.TICKET.isVisible() ? signedCode(event, place) : null;
      PlaceLabels labels = event.labelsOf(place.object());
      HeldTicket heldTicket = valid && booking.order != null ? booking.held.get(count - 1) : null;
      OrderLine line = heldTicket == null ? null : heldTicket.line();
      EventMetadata source = booking.event;
      OrderView order = booking.order;
      String link = access.ticketLink(source, booking.reference, order, event.key(), place);
      return new Ticket(
          place.name(),
          count == 0
              ? booking.reference
              : booking.reference + "-" + (heldTicket == null ? count : heldTicket.number()),
          event.key(),
          event.name(),
          showsByEvent.computeIfAbsent(
              event.key(),
              show -> event.toTicketShow(eventDetails.get(source.workspace(), show).record())),
          labels.label(),
          labels.kind(),
          labels.entrance(),
          labels.section(),
          labels.row(),
          labels.seat(),
          event.categoryName(place.object()),
          place.ticketType(),
          line == null ? event.ticketTypeName(place.ticketType()) : line.typeNameIn(event.prices()),
          source.mode() == Mode.TEST,
          code,
          code == null || !paths ? null : TicketQrCode.of(code).svgPath(),
          link,
          origin + link,
          priceOf(line),
          heldTicket != null && order != null
              ? access.resaleStatus(order, event.key(), heldTicket, holder)
              : TicketAccess.voidStatus(order, place),
          TicketEventDetails.accessibilityOf(event.venue().object(place.object())));
    }

    private @Nullable TicketPrice priceOf(@Nullable OrderLine line) {
      OrderView order = booking.order;
      return line == null || order == null || line.amount() == 0
          ? null
          : new TicketPrice(
              line.price() + line.fee(), order.currency(), Currencies.decimals(order.currency()));
    }

    private String signedCode(TicketEventDetails event, TicketPlace place) {
      OrderView order = booking.order;
      long since =
          order == null ? bookedAt.getOrDefault(place.object(), now) : order.changedWallMillis();
      TicketChange transfer = TicketAccess.transferOf(order, place);
      // An offline scanner admits an unlisted code only if it is newer than its list.
      since =
          Math.max(
              since,
              transfer == null ? booking.link().codesFromSeconds() * 1000 : transfer.wallMillis());
      TicketCode code =
          new TicketCode(
              TicketCode.eventNumber(event.key()),
              place.object(),
              place.ordinal(),
              TicketCode.orderNumber(booking.reference),
              event.ticketTypeIndex(place.ticketType()),
              since / 1000);
      return signer.sign(code, keys.keyAt(booking.event.workspace(), since));
    }
  }
}
