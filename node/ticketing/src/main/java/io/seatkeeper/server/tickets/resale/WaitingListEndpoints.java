package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.NEEDS_LINK_KEY;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.mail.limits.MailGuard;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.CacheHeaders;
import io.seatkeeper.server.sales.waitingroom.QueueRequests;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.resale.ResaleBodies.Entry;
import io.seatkeeper.server.tickets.resale.ResaleBodies.EntryKey;
import io.seatkeeper.server.tickets.resale.ResaleBodies.EntryStatus;
import io.seatkeeper.server.tickets.resale.ResaleBodies.ListCategory;
import io.seatkeeper.server.tickets.resale.ResaleBodies.ListState;
import io.seatkeeper.server.tickets.resale.ResaleBodies.ListStatus;
import io.seatkeeper.server.tickets.resale.ResaleBodies.NewEntry;
import io.seatkeeper.server.tickets.resale.ResaleBodies.QueuePlace;
import io.seatkeeper.server.tickets.resale.WaitingContacts.Contact;
import io.seatkeeper.server.tickets.resale.WaitingContacts.StoredContact;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The endpoints with which fans and staff join, read and leave a waiting list. */
record WaitingListEndpoints(
    EventDirectory events,
    WaitingListService service,
    WaitingContacts contacts,
    ResalePolicy policy,
    NotificationService notifications,
    MailGuard mailGuard,
    CheckoutGuard checkoutGuard) {
  private static final String LIST = "/v1/events/{event}/waiting-list";
  private static final String ENTRY = LIST + "/entries/{entry}";
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

  List<Route> routes() {
    return List.of(
        Route.read(LIST, EVENT, OPEN).returning(200, ListStatus.class).handle(this::readStatus),
        Route.postUnkeyed(LIST + "/requests", EVENT, OPEN)
            .accepting(NewEntry.class)
            .returning(204)
            .handle(this::requestToJoin),
        Route.postUnkeyed(LIST + "/entries", EVENT, SECRET)
            .allowing(KeyRole.BOX_OFFICE)
            .accepting(NewEntry.class)
            .returning(200, Entry.class)
            .handle(this::addEntry),
        Route.read(ENTRY, EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(200, Entry.class)
            .handle(this::readEntry),
        Route.delete(ENTRY, EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .query("key")
            .returning(204)
            .handle(this::leave),
        Route.put(ENTRY + "/confirmation", EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(EntryKey.class)
            .returning(200, Entry.class)
            .handle(this::confirm),
        Route.put(ENTRY + "/claim", EVENT, OPTIONAL)
            .allowing(KeyRole.BOX_OFFICE)
            .with(NEEDS_LINK_KEY)
            .replaying(Route.Replay.BY_ENDPOINT)
            .accepting(EntryKey.class)
            .returning(200, Entry.class)
            .handle(this::claimOffer));
  }

  static ListState listState(ResalePolicy.EffectiveSettings current) {
    if (!current.hasWaitingList()) {
      return ListState.OFF;
    }
    return switch (current.mode()) {
      case OPEN -> ListState.OPEN;
      case PAUSED -> ListState.PAUSED;
      case CLOSED -> ListState.CLOSED;
    };
  }

  private ApiResponse readStatus(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    EventDescription details = service.eventDetails(event);
    ListStatus status =
        new ListStatus(
            details.name(),
            details.show().timeZone(),
            listState(policy.currentSettings(event)),
            service.maxQuantity(event),
            event.venue().objectCount() > event.venue().areaCount(),
            event.venue().categories().stream()
                .map(category -> new ListCategory(category.key(), category.label()))
                .toList());
    return ApiResponse.json(200, status).publiclyCacheable(CacheHeaders.CROWDS);
  }

  /** The response does not reveal whether the address is on the list. */
  private ApiResponse requestToJoin(Exchange exchange) throws InterruptedException {
    NewEntry body = exchange.body(NewEntry.class);
    EventMetadata event = events.find(exchange);
    Contact contact = validateEntry(event, body);
    notifications.requireMailServer();
    mailGuard.admitRequest(exchange, contact.mail(), event, null);
    service.requestToJoin(event, contact, mailGuard.networkOf(exchange) == null);
    return ApiResponse.empty(204);
  }

  private ApiResponse addEntry(Exchange exchange) throws InterruptedException {
    NewEntry body = exchange.body(NewEntry.class);
    EventMetadata event = events.find(exchange);
    Contact contact = validateEntry(event, body);
    long id = service.entryId(event, contact.mail());
    join(event, id, contact);
    return entryResponse(exchange, event, id, false);
  }

  private void join(EventMetadata event, long id, Contact contact) throws InterruptedException {
    if (!checkoutGuard.isWithinLimit(event, contact.mail(), contact.demand().quantity())) {
      throw Problem.of(
              Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(service.maxQuantity(event)))
          .withPointer("/quantity")
          .toException();
    }
    service.join(event, id, contact);
  }

  private Contact validateEntry(EventMetadata event, NewEntry body) {
    if (policy.currentSettings(event).mode() == Mode.CLOSED) {
      throw Problem.of(Rejection.WAITING_LIST_CLOSED, event.key()).toException();
    }
    Contact contact =
        new Contact(
            MailAddress.parseRequired(body.mail(), "/mail"), event.key(), body, false, 0, null);
    int max = service.maxQuantity(event);
    if (body.quantity() > max) {
      throw Problem.of(Rejection.PURCHASE_LIMIT_EXCEEDED, Integer.toString(max))
          .withPointer("/quantity")
          .toException();
    }
    for (String category : contact.demand().categories()) {
      if (event.venue().categoryIndexOf(category) < 0) {
        throw Problem.of(Rejection.CATEGORY_UNKNOWN, category)
            .withPointer("/categories")
            .toException();
      }
    }
    QueuePlace queue = body.queue();
    if (queue != null) {
      QueueRequests.decodeBase64Url(queue.secret(), "/queue/secret");
      QueueRequests.decodeBase64Url(queue.path(), "/queue/path");
    }
    return contact;
  }

  private ApiResponse readEntry(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    return entryResponse(
        exchange, event, authoriseEntry(exchange, event, exchange.linkKey()), false);
  }

  private ApiResponse leave(Exchange exchange) throws InterruptedException {
    EventMetadata event = events.find(exchange);
    long id = authoriseEntry(exchange, event, exchange.linkKey());
    service.leave(event, id);
    return ApiResponse.empty(204);
  }

  /** A repeated confirmation does not revive an entry that has ended since. */
  private ApiResponse confirm(Exchange exchange) throws InterruptedException {
    String key = exchange.body(EntryKey.class).key();
    EventMetadata event = events.find(exchange);
    long id = authoriseEntry(exchange, event, key);
    service.catchUp(event);
    StoredContact record = contacts.find(event, id);
    if (record != null && isUnconfirmed(record, service.findEntry(event, id))) {
      join(event, id, record.contact());
      mailGuard.onAddressConfirmed(mailGuard.networkOf(exchange), record.contact().mail(), event);
    }
    return entryResponse(exchange, event, id, false);
  }

  /** A contact without an entry was rejected, or joined after the point of a restore. */
  private static boolean isUnconfirmed(StoredContact record, @Nullable WaitingListEntry entry) {
    return entry == null || (!record.contact().confirmed() && !entry.status().isActive());
  }

  private ApiResponse claimOffer(Exchange exchange) throws InterruptedException {
    String key = exchange.body(EntryKey.class).key();
    EventMetadata event = events.find(exchange);
    long id = authoriseEntry(exchange, event, key);
    service.catchUp(event);
    WaitingListEntry entry = service.findEntry(event, id);
    if (entry == null || !entry.status().hasOffer()) {
      throw Problem.of(Rejection.OFFER_ENDED, event.key()).toException();
    }
    if (service.quoteOffer(event, entry) != null) {
      service.startOffer(event, entry);
    }
    return entryResponse(exchange, event, id, true);
  }

  private long authoriseEntry(Exchange exchange, EventMetadata event, @Nullable String key) {
    String id = exchange.param("entry");
    Credential credential = exchange.credentialFor(event.workspace());
    if (credential != null) {
      event.checkAccess(credential);
    }
    if (!ID.matcher(id).matches()) {
      throw unknownEntry();
    }
    long entry = HexFormat.fromHexDigitsToLong(id);
    boolean permitted =
        key == null
            ? credential != null && credential.secret()
            : service.isEntryKey(event, entry, key);
    if (!permitted) {
      throw Problem.of(
              ProblemCode.ORDER_KEY_NEEDED,
              "The entry's key is required. Take it from the entry's link, and send it as key. A"
                  + " shop needs only its secret key.")
          .withField("key")
          .toException();
    }
    return entry;
  }

  private ApiResponse entryResponse(
      Exchange exchange, EventMetadata event, long id, boolean withToken) {
    StoredContact record = contacts.find(event, id);
    WaitingListEntry entry = service.findEntry(event, id);
    String url = exchange.buyersOrigin() + service.entryLink(event, id);
    Entry response;
    if (record != null && isUnconfirmed(record, entry)) {
      Demand demand = record.contact().demand();
      response =
          new Entry(
              WaitingContacts.formatId(id),
              EntryStatus.UNCONFIRMED,
              demand.quantity(),
              demand.categories(),
              demand.split(),
              null,
              null,
              url);
    } else if (entry != null) {
      Demand demand = entry.demand();
      Integer position =
          entry.status() == Status.WAITING
              ? service.readEvent(event, (_, view) -> view.waitingList().position(entry))
              : null;
      response =
          new Entry(
              WaitingContacts.formatId(id),
              entryStatus(entry),
              demand.quantity(),
              demand.categories(),
              demand.split(),
              position,
              service.describeOffer(event, entry, withToken),
              url);
    } else {
      throw unknownEntry();
    }
    return ApiResponse.json(200, response);
  }

  private static EntryStatus entryStatus(WaitingListEntry entry) {
    return switch (entry.status()) {
      case WAITING -> EntryStatus.WAITING;
      case ALLOCATED -> EntryStatus.ALLOCATED;
      case OFFERED -> EntryStatus.OFFERED;
      case PURCHASED -> EntryStatus.PURCHASED;
      case EXPIRED -> EntryStatus.EXPIRED;
      case DECLINED -> EntryStatus.DECLINED;
      case LEFT -> EntryStatus.LEFT;
    };
  }

  private static ProblemException unknownEntry() {
    return Problem.of(
            ProblemCode.ENTRY_UNKNOWN,
            "There is no such waiting list entry. An unconfirmed one is erased after two days; join"
                + " again.")
        .toException();
  }
}
