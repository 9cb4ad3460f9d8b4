package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.state.commands.CommandDispatcher.allowRejection;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.orders.ExternallyPaidOrders;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.orders.checkout.CheckoutGuard;
import io.seatkeeper.server.orders.routes.OrderOperations;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import io.seatkeeper.server.tickets.reissue.OrderReissuer;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Books one party's order, using the same steps as a buyer. The order reference is derived from the
 * party's identity and location but not its size, so importing a list again books only what is
 * missing. Not for event loops.
 */
final class GuestBooker {
  private static final long HOLD_MILLIS = 120_000;
  private static final int MAX_ATTEMPTS = 50;

  private final TimeSource time;
  private final CommandDispatcher dispatcher;
  private final PersonalDataStore personalData;
  private final OrderService orders;
  private final OrderOperations operations;
  private final BuyerRetentionPolicy retention;
  private final NotificationService notifications;
  private final OrderReissuer reissuer;
  private final CheckoutGuard checkoutGuard;
  private final SecureRandom random = new SecureRandom();

  GuestBooker(
      PersonalDataStore personalData,
      CommandDispatcher dispatcher,
      TimeSource time,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      NotificationService notifications,
      OrderReissuer reissuer,
      CheckoutGuard checkoutGuard) {
    this.personalData = personalData;
    this.dispatcher = dispatcher;
    this.time = time;
    this.orders = orders;
    this.operations = operations;
    this.retention = retention;
    this.notifications = notifications;
    this.reissuer = reissuer;
    this.checkoutGuard = checkoutGuard;
  }

  /**
   * A party with its order.
   *
   * @param state null where there is none yet
   */
  record PartyOrder(GuestParty party, OrderKeys.OrderIds naming, @Nullable OrderState state) {
    /** Whether it still has to be booked. An open order is left from an interrupted import. */
    boolean isMissing() {
      return state == null || state == OrderState.OPEN;
    }
  }

  /**
   * Finds a party's order. If that has expired, the party gets the next reference.
   *
   * @param twin distinguishes parts of one party in the same area
   */
  PartyOrder findOrder(EventMetadata metadata, GuestParty party, int twin) {
    String guest =
        party.reference().isEmpty()
            ? NormalizedText.fold(party.name() + "\n" + party.mail())
            : party.reference();
    String seed = metadata.key() + "\n" + guest + "\n" + party.quantityByObject().keySet() + twin;
    ByteBuffer hash = ByteBuffer.wrap(WorkspaceKeys.sha256().digest(seed.getBytes(UTF_8)));
    RequestKey identity = new RequestKey(hash.getLong(), hash.getLong(), 0, 0);
    for (int attempt = 0; ; attempt++) {
      OrderKeys.OrderIds ids =
          orders.keysOf(metadata).deriveIds(metadata.group(), identity, attempt);
      OrderView order =
          metadata.shard().read(view -> view.order(metadata.number(), ids.reference()));
      boolean isTaken =
          order != null
              && (order.state() == OrderState.EXPIRED || !ids.opened(order.idempotencyId()));
      if (!isTaken || attempt == MAX_ATTEMPTS) {
        return new PartyOrder(
            party, ids.orThoseOf(order), order == null || isTaken ? null : order.state());
      }
    }
  }

  /**
   * The caller's choices for new orders.
   *
   * @param mails whether to email their tickets
   * @param language for parties that have none
   * @param maxHoldMillis the event's maximum hold duration
   */
  record Options(boolean mails, String language, long maxHoldMillis) {}

  /**
   * Books a missing party.
   *
   * @return the rejection; null on success
   */
  @Nullable Problem book(EventMetadata metadata, PartyOrder partyOrder, Options options)
      throws InterruptedException {
    Rejected rejection =
        partyOrder.state() == null
            ? holdAndOpenOrder(metadata, partyOrder, Math.min(HOLD_MILLIS, options.maxHoldMillis))
            : null;
    if (rejection != null) {
      return Problem.of(rejection);
    }
    // Store the buyer first, because the confirmation triggers the email.
    storeBuyer(metadata, partyOrder, options);
    return rejectionOf(
        () -> operations.confirm(orders.find(metadata, partyOrder.naming().reference()), "", null));
  }

  /** The engine's rejection concerns one order. Any other failure interrupts the import. */
  private static @Nullable Problem rejectionOf(CommandDispatcher.Attempt<Reply> step)
      throws InterruptedException {
    try {
      var _ = step.run();
      return null;
    } catch (ProblemException e) {
      if (e.problem().number() == null) {
        throw e;
      }
      return e.problem();
    }
  }

  private @Nullable Rejected holdAndOpenOrder(
      EventMetadata metadata, PartyOrder partyOrder, long holdMillis) throws InterruptedException {
    GuestParty party = partyOrder.party();
    long token = random.nextLong() | 1;
    SortedMap<Integer, Integer> demand = party.quantityByObject();
    int[] objects = demand.keySet().stream().mapToInt(Integer::intValue).toArray();
    int[] quantities = demand.values().stream().mapToInt(Integer::intValue).toArray();
    Function<EventMetadata, HoldObjects> hold =
        at ->
            new HoldObjects(
                new TokenLease(token, at.workspace(), at.shard().minLogMillis() + holdMillis, ""),
                List.of(Selection.withQuantities(at.number(), objects, quantities)),
                ChannelAccess.EVERY);
    Function<EventMetadata, OpenOrder> openOrder =
        at ->
            new OpenOrder(
                at.number(),
                partyOrder.naming().reference(),
                token,
                party.orderItems(at.number()),
                at.shard().minLogMillis() + holdMillis,
                partyOrder.naming().idempotencyId(),
                Caller.ORGANISER,
                ExternallyPaidOrders.CODE,
                true,
                new ShopNote(party.reference(), "", ""));
    // An interruption between two commands would leave a hold that blocks the resumed import.
    return trySubmit(metadata, at -> new StartPurchase(hold.apply(at), openOrder.apply(at), ""));
  }

  private @Nullable Rejected trySubmit(
      EventMetadata metadata, Function<EventMetadata, ? extends Command> command)
      throws InterruptedException {
    Reply reply =
        allowRejection(() -> dispatcher.submit(metadata, at -> Request.unkeyed(command.apply(at))));
    return reply.outcome() instanceof Rejected rejection ? rejection : null;
  }

  private void storeBuyer(EventMetadata metadata, PartyOrder partyOrder, Options options)
      throws InterruptedException {
    GuestParty party = partyOrder.party();
    if (party.name().isEmpty() && party.mail().isEmpty()) {
      return;
    }
    List<BuyerMail> before =
        options.mails || party.mail().isEmpty()
            ? List.of()
            : List.of(NotificationService.heldBackMarker(time.instant()));
    personalData.saveBuyer(
        metadata.workspace(),
        metadata.group(),
        PersonalDataChange.ANY_REVISION,
        retention.endWallMillis(metadata.workspace(), metadata.key(), true),
        Buyer.ofPaidOrder(
                metadata.key(),
                partyOrder.naming().reference(),
                party.name(),
                party.mail(),
                party.language().isEmpty() ? options.language : party.language())
            .withMails(before));
  }

  /**
   * Gives an existing order the places and ticket types of the list.
   *
   * @return the rejection; null on success
   */
  @Nullable Problem correct(EventMetadata event, ImportedOrder importedOrder)
      throws InterruptedException {
    for (ImportedOrder.Correction correction : importedOrder.corrections()) {
      OrderService.LoadedOrder order = orders.find(event, importedOrder.order.reference());
      Problem rejection =
          rejectionOf(() ->
              correction.taken().isEmpty()
                  ? operations.removePlaces(order, correction.returned())
                  : operations.exchangeFreeTickets(
                      order, correction.returned(), correction.taken()));
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  /** A new address has had no tickets yet, and gets them on request or with a reissue. */
  Buyer updatedBuyer(ImportedOrder importedOrder, Buyer next) {
    boolean moved =
        !next.mail().equalsIgnoreCase(Objects.requireNonNull(importedOrder.buyer).buyer().mail());
    return moved
        ? next.withMails(List.of(NotificationService.heldBackMarker(time.instant())))
        : next;
  }

  void updateBuyer(EventMetadata event, ImportedOrder guestOrder, Buyer next)
      throws InterruptedException {
    PersonalDataStore.StoredBuyer before = Objects.requireNonNull(guestOrder.buyer);
    OrderService.LoadedOrder order =
        reissuer.complete(orders.find(event, guestOrder.order.reference()), before);
    if (!next.mail().equalsIgnoreCase(before.buyer().mail())) {
      checkoutGuard.changeAddress(order, before.buyer().mail(), next.mail(), false);
    }
    var _ =
        reissuer.saveBuyer(order, before, updatedBuyer(guestOrder, next), before.endsWallMillis());
  }

  void sendTickets(EventMetadata metadata, ImportedOrder guestOrder) throws InterruptedException {
    notifications.sendTickets(orders.find(metadata, guestOrder.order.reference()));
  }
}
