package io.seatkeeper.server.api.shop.payments;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.ShowTimeParser;
import io.seatkeeper.server.api.shop.orders.OrderMapper;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.BankTransfer;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.Counter;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.Instructions;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.OfferedWay;
import io.seatkeeper.server.api.shop.payments.PaymentMethodRequests.Ways;
import io.seatkeeper.server.auth.PagePublicApiKey;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnDeletion;
import io.seatkeeper.server.lifecycle.DocumentOwner.OnNewDate;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.payment.OfflinePayment;
import io.seatkeeper.server.payment.OfflinePayment.Way;
import io.seatkeeper.server.payment.PageSalePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The payment methods of events: those that the organiser has enabled and that are currently
 * available.
 */
public final class PaymentMethods {

  public static final DocumentKind<Ways> KIND =
      new DocumentKind<>(
          "ways/",
          Ways.class,
          Ways.NONE,
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private static final String CARD = "card";
  private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

  private final DocumentStore<Ways> folder;
  private final EventDetailsStore shows;
  private final PageSalePolicy policy;

  public PaymentMethods(
      DocumentStore<Ways> folder, EventDetailsStore shows, PageSalePolicy policy) {
    this.folder = folder;
    this.shows = shows;
    this.policy = policy;
  }

  public DocumentStore<Ways> folder() {
    return folder;
  }

  Ways of(EventMetadata metadata) {
    return folder.of(metadata.workspace(), metadata.key()).record();
  }

  /** The public key with which the page sells an event without cards; empty where it does not. */
  public String pageKey(EventMetadata metadata) {
    if (!policy.isPossible(metadata.mode()) || !isPaidLater(metadata)) {
      return "";
    }
    return metadata.shard().read(ShardView::workspaces).stream()
        .filter(workspace -> workspace.workspace().equals(metadata.workspace()))
        .map(workspace -> PagePublicApiKey.of(workspace.mode(), workspace.tokenSecret().toArray()))
        .findFirst()
        .orElse("");
  }

  /** Whether the event accepts bank transfers or payment at the counter. */
  boolean isPaidLater(EventMetadata metadata) {
    Ways ways = of(metadata);
    return ways.transfer() != null || ways.counter() != null;
  }

  /** Returns the methods available for an order placed now. */
  List<OfferedWay> offered(EventMetadata metadata, Instant now) {
    List<OfferedWay> offered = new ArrayList<>();
    if (of(metadata).hasCard() && policy.test(metadata.mode())) {
      offered.add(new OfferedWay(CARD, null));
    }
    for (Way way : List.of(Way.TRANSFER, Way.COUNTER)) {
      Instant until = until(metadata, way, now);
      if (until != null) {
        offered.add(new OfferedWay(way.word(), until.toString()));
      }
    }
    return offered;
  }

  /** Whether buyers pay on the event's page, and none of its methods is possible any more. */
  public boolean areExhausted(EventMetadata event, Instant now) {
    return isPaidLater(event) && offered(event, now).isEmpty();
  }

  String timeZone(EventMetadata metadata) {
    return times(metadata).zone().getId();
  }

  private ShowTimeParser times(EventMetadata metadata) {
    return ShowTimeParser.of(shows.of(metadata.workspace(), metadata.key()).record());
  }

  /** Returns null if the order cannot be paid by this method. */
  @Nullable Instant until(EventMetadata metadata, Way way, Instant ordered) {
    Ways ways = of(metadata);
    ShowTimeParser parser = times(metadata);
    Instant starts = parser.starts();
    Instant until = null;
    if (way == Way.TRANSFER && ways.transfer() != null) {
      until = until(ways.transfer(), parser.zone(), ordered);
      until = starts != null && until.isAfter(starts) ? null : until;
    } else if (way == Way.COUNTER && ways.counter() != null) {
      until = until(ways.counter(), starts, parser.zone(), ordered);
    }
    return until != null && until.isAfter(ordered) ? until : null;
  }

  private static Instant until(BankTransfer transfer, ZoneId zone, Instant ordered) {
    return endOf(transfer.days(), zone, ordered);
  }

  private static @Nullable Instant until(
      Counter counter, @Nullable Instant starts, ZoneId zone, Instant ordered) {
    Instant until = counter.days() == null ? starts : endOf(counter.days(), zone, ordered);
    if (until == null || starts == null) {
      return until;
    }
    int hours = counter.hoursBefore() == null ? 0 : counter.hoursBefore();
    Instant before = starts.minus(Duration.ofHours(hours));
    return until.isAfter(before) ? before : until;
  }

  private static Instant endOf(int days, ZoneId zone, Instant ordered) {
    return ordered
        .atZone(zone)
        .toLocalDate()
        .plusDays(days)
        .atTime(LAST_MINUTE)
        .atZone(zone)
        .toInstant();
  }

  /** Payment instructions for a reserved order. */
  public Instructions instructions(
      EventMetadata metadata, OrderView order, OfflinePayment payment) {
    Ways told = of(metadata);
    // The organiser may have disabled the method since the buyer chose it.
    BankTransfer to = payment.way() == Way.TRANSFER ? told.transfer() : null;
    String counter = told.counter() == null ? null : told.counter().text();
    return new Instructions(
        payment.way().word(),
        OrderMapper.time(payment.deadlineMillis(order)),
        timeZone(metadata),
        order.total(),
        order.currency(),
        PriceBodies.digits(order.currency()),
        order.reference(),
        to == null ? null : to.holder(),
        to == null || to.iban() == null ? null : Iban.grouped(to.iban()),
        to == null ? null : to.bic(),
        to == null ? null : to.account(),
        to != null ? to.text() : payment.way() == Way.COUNTER ? counter : null,
        to == null ? null : SepaQrCodes.of(to, order.currency(), order.total(), order.reference()));
  }
}
