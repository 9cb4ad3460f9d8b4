package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.pricing.Quote;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.auth.holdtokens.HoldTokenSigner;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.mail.notifications.ContactMails;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.personaldata.store.UndeliveredMails;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.waitingroom.QueueRequests;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.ShardReads;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.OrderEventDetails.EventDescription;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.resale.ResaleBodies.EntryOffer;
import io.seatkeeper.server.tickets.resale.ResaleBodies.OfferPrice;
import io.seatkeeper.server.tickets.resale.ResaleBodies.OfferedPlace;
import io.seatkeeper.server.tickets.resale.ResaleBodies.QueuePlace;
import io.seatkeeper.server.tickets.resale.WaitingContacts.Contact;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The operations on waiting lists, for fans, staff and the background task. Not for event loops.
 */
record WaitingListService(
    Shard catalogue,
    PersonalDataStore personalData,
    EventDirectory events,
    EventArchive archive,
    CommandDispatcher dispatcher,
    TokenLeaseConverter leases,
    TimeSource time,
    OrderService orders,
    BuyerRetentionPolicy retention,
    ResalePolicy policy,
    OrderEventDetails details,
    WaitingContacts contacts,
    PaymentMethods methods,
    PromoCodeStore codes) {
  static final String MAIL = ContactMails.KIND + "waiting";
  static final String CONFIRMATION_MAIL = MAIL + ContactMails.REQUESTED;
  static final String OFFER_MAIL = MAIL + "-offer";
  static final String CHANGED_MAIL = MAIL + "-changed";

  static final String ENDED_MAIL = MAIL + "-ended";

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);

  /** Reads the event's current state. */
  <T extends @Nullable Object> T readEvent(
      EventMetadata event, BiFunction<ShardView, EventView, T> reading) {
    for (int attempt = 0; attempt < 2; attempt++) {
      EventMetadata home = attempt == 0 ? event : events.reload(event);
      List<T> result =
          home.shard()
              .read(view -> {
                EventView eventView = view.event(home.number());
                return eventView == null
                    ? List.<T>of()
                    : Collections.singletonList(reading.apply(view, eventView));
              });
      if (!result.isEmpty()) {
        return result.getFirst();
      }
    }
    throw Problems.eventUnknown(event.key()).toException();
  }

  @Nullable WaitingListEntry findEntry(EventMetadata event, long id) {
    return this.<@Nullable WaitingListEntry>readEvent(
        event, (_, view) -> view.waitingList().entry(id));
  }

  EventDescription eventDetails(EventMetadata event) {
    return details.describe(event, List.of(event.number())).stream()
        .findFirst()
        .orElseThrow(() -> Problems.eventUnknown(event.key()).toException());
  }

  /** Gives the engine the mode that the settings and the time call for. */
  void applySettings(EventMetadata event) throws InterruptedException {
    List<String> hiddenTypes = codes.get(event).hidden();
    if (readEvent(
        event,
        (_, eventView) -> !eventView.waitingList().header().hiddenTypes().equals(hiddenTypes))) {
      submit(event, new WaitingListCommand.HideTicketTypes(event.number(), hiddenTypes));
    }
    if (readEvent(event, (_, view) -> view.waitingList().header().mode()) != effectiveMode(event)) {
      // A node that lags behind must not undo a pause.
      ShardReads.catchUp(List.of(catalogue), CATCH_UP_TIMEOUT);
      submit(event, new SetWaitingList(event.number(), effectiveMode(event)));
    }
  }

  /** Makes the offers that have become possible without a command. */
  void reallocate(EventMetadata event) throws InterruptedException {
    if (readEvent(event, (_, eventView) -> eventView.waitingList().count(Status.WAITING) > 0)) {
      submit(
          event, new WaitingListCommand.HideTicketTypes(event.number(), codes.get(event).hidden()));
    }
  }

  private Mode effectiveMode(EventMetadata event) {
    Mode mode = policy.currentSettings(event).mode();
    return mode == Mode.OPEN && !canBePaid(event) ? Mode.PAUSED : mode;
  }

  /** The next time at which the event's effective settings may change by themselves. */
  Instant nextSettingsChange(EventMetadata event, Instant now) {
    Instant closes = policy.currentSettings(event).closes();
    Instant payment = methods.nextChange(event, now);
    return closes.isAfter(now) && closes.isBefore(payment) ? closes : payment;
  }

  boolean canBePaid(EventMetadata event) {
    return !methods.haveAllClosed(event, time.instant())
        || PromoCodeStore.pricesOf(event).prices().stream().allMatch(price -> price.amount() == 0);
  }

  /** The price of an entry's offer; null while it cannot be bought. */
  @Nullable Quote quoteOffer(EventMetadata event, WaitingListEntry entry) {
    return canBePaid(event)
        ? this.<@Nullable Quote>readEvent(
            event, (view, eventView) -> new OfferQuotes(view, eventView, entry.token()).quote())
        : null;
  }

  /** Waits until this node has the latest state of the event's entries. */
  void catchUp(EventMetadata event) {
    ShardReads.catchUp(List.of(event.shard()), CATCH_UP_TIMEOUT);
  }

  int maxQuantity(EventMetadata event) {
    int limit = readEvent(event, (_, view) -> view.settings().purchaseLimit());
    return limit == 0 ? Limits.PARTY_SIZE : Math.min(limit, Limits.PARTY_SIZE);
  }

  /** The pseudonym of an address. Variants of one mailbox share it. */
  long entryId(EventMetadata event, String mail) {
    return HexFormat.fromHexDigitsToLong(
        orders.keysOf(event).addressId(keyScope(event), MailAddress.mailbox(mail)), 0, 16);
  }

  String entryKey(EventMetadata event, long id) {
    return orders
        .keysOf(event)
        .mailCode(event.group(), keyScope(event), WaitingContacts.formatId(id));
  }

  boolean isEntryKey(EventMetadata event, long id, String text) {
    return orders
        .keysOf(event)
        .isMailCode(event.group(), keyScope(event), WaitingContacts.formatId(id), text);
  }

  /** A later event may reuse the key. */
  private static String keyScope(EventMetadata event) {
    return "waiting/" + event.key() + "/" + event.number();
  }

  /** The key is in the URL fragment, so that no server logs it. */
  String entryLink(EventMetadata event, long id) {
    return "/e/"
        + event.key()
        + "/waiting-list#entry="
        + WaitingContacts.formatId(id)
        + "."
        + Secret.ORDER_KEY.redactIfHidden(entryKey(event, id));
  }

  /**
   * Emails a confirmation link. An active entry stays as it is, and its owner gets the link again.
   */
  void requestToJoin(EventMetadata event, Contact contact, boolean byStaff)
      throws InterruptedException {
    long id = entryId(event, contact.mail());
    long now = time.millis();
    long ends = retention.endWallMillis(event.workspace(), event.key(), false);
    List<PersonalDataChange> changes = new ArrayList<>();
    if (!isActive(event, id) || contacts.find(event, id) == null) {
      changes.add(
          WaitingContacts.storeChange(event, id, PersonalDataChange.ANY_REVISION, ends, contact));
    }
    changes.add(
        MailOutbox.enqueueChange(
            event.workspace(),
            event.group(),
            new QueuedEmail(
                event.key(), WaitingContacts.formatId(id), CONFIRMATION_MAIL, 1, now, byStaff),
            ends));
    personalData.apply(changes);
  }

  private boolean isActive(EventMetadata event, long id) {
    WaitingListEntry entry = findEntry(event, id);
    return entry != null && entry.status().isActive();
  }

  /**
   * Joins the list with a confirmed address. The address is stored first, so an offer always finds
   * it.
   */
  void join(EventMetadata event, long id, Contact contact) throws InterruptedException {
    if (isActive(event, id) && contacts.find(event, id) != null) {
      return;
    }
    applySettings(event);
    long ends = retention.endWallMillis(event.workspace(), event.key(), true);
    Contact newContact = new Contact(contact.mail(), event.key(), contact.request(), true, 0, null);
    personalData.apply(
        List.of(
            WaitingContacts.storeChange(
                event, id, PersonalDataChange.ANY_REVISION, ends, newContact)));
    QueuePlace queue = contact.request().queue();
    submit(
        event,
        queue == null
            ? new JoinWaitingList(event.number(), id, contact.demand())
            : new JoinWaitingList(
                event.number(),
                id,
                contact.demand(),
                Bytes.copyOf(
                    new QueueDrawHasher()
                        .entryHash(
                            event.key(),
                            QueueRequests.decodeBase64Url(queue.secret(), "/queue/secret"))),
                new MerkleProof(
                    queue.batch(),
                    queue.leaf(),
                    Bytes.copyOf(QueueRequests.decodeBase64Url(queue.path(), "/queue/path")))));
  }

  /** Leaves the list or declines the offer, and erases the address. */
  void leave(EventMetadata event, long id) throws InterruptedException {
    submit(event, new LeaveWaitingList(event.number(), id));
    contacts.erase(event, id);
    UndeliveredMails failures = new UndeliveredMails(personalData, time);
    personalData.apply(
        failures.erasureChanges(event.workspace(), event.group(), WaitingContacts.formatId(id)));
  }

  /** Returns the expiry of an offer that starts now. */
  Instant offerDeadline(EventMetadata event) {
    ResalePolicy.EffectiveSettings current = policy.currentSettings(event);
    return OfferDeadline.compute(
        time.instant(),
        current.offerTime(),
        ZoneId.of(eventDetails(event).show().timeZone()),
        current.closes());
  }

  /** Starts an offer's time, unless it has started. */
  Reply startOffer(EventMetadata event, WaitingListEntry entry) throws InterruptedException {
    long millis =
        Math.max(Limits.AFTER_ORDER_MILLIS, offerDeadline(event).toEpochMilli() - time.millis());
    return buildAndSubmit(
        event,
        target ->
            new StartOffer(
                target.number(), entry.id(), entry.token(), target.shard().logMillis() + millis));
  }

  /** The places of an entry's offer; null without one. */
  @Nullable EntryOffer describeOffer(
      EventMetadata event, WaitingListEntry entry, boolean withToken) {
    TokenView token =
        this.<@Nullable TokenView>readEvent(event, (view, _) -> view.token(entry.token()));
    if (token == null) {
      return null;
    }
    List<OfferedPlace> places = new ArrayList<>();
    for (OrderItem item :
        readEvent(
            event,
            (view, eventView) -> new OfferQuotes(view, eventView, entry.token()).heldItems())) {
      Venue venue = event.venueContaining(item.object());
      VenueObject object = venue.object(item.object());
      places.add(
          new OfferedPlace(
              object.label(),
              SeatLabelRowSplitter.displayedLabel(object),
              venue.categories().get(object.category()).label(),
              item.quantity()));
    }
    Quote quote = quoteOffer(event, entry);
    WaitingContacts.StoredContact fan = withToken ? contacts.find(event, entry.id()) : null;
    long left = token.deadlineLogMillis() - event.shard().logMillis();
    return new EntryOffer(
        places,
        entry.status() == Status.OFFERED
            ? time.instant().plusMillis(left).truncatedTo(ChronoUnit.SECONDS).toString()
            : null,
        withToken
            ? leases
                .reissue(
                    new HoldTokenSigner(event.workspace(), orders.keyring().of(event.workspace())),
                    token.token(),
                    left,
                    "")
                .text()
            : null,
        fan == null ? null : fan.contact().mail(),
        quote == null
            ? null
            : new OfferPrice(
                new OrderMapper(archive, event.shard()).mapLines(quote.lines()),
                quote.total(),
                quote.currency(),
                Currencies.decimals(quote.currency())));
  }

  Reply submit(EventMetadata event, WaitingListCommand command) throws InterruptedException {
    return buildAndSubmit(event, _ -> command);
  }

  private Reply buildAndSubmit(
      EventMetadata event, Function<EventMetadata, WaitingListCommand> command)
      throws InterruptedException {
    return dispatcher.submit(event, target -> Request.unkeyed(command.apply(target)));
  }
}
