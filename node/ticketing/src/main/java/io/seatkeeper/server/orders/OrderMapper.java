package io.seatkeeper.server.orders;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.charts.drawing.SeatLabelRowSplitter;
import io.seatkeeper.server.orders.OrderBodies.AwaitedPayment;
import io.seatkeeper.server.orders.OrderBodies.Corrected;
import io.seatkeeper.server.orders.OrderBodies.DuePayment;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderBodies.Order;
import io.seatkeeper.server.orders.OrderBodies.Refund;
import io.seatkeeper.server.orders.OrderBodies.UsedPaymentMethod;
import io.seatkeeper.server.payment.method.Chargebacks;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OrderPayment;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.route.KeyedLinks;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.text.OrderSource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps orders to their API form, with the names from their current or deleted events. */
public final class OrderMapper {
  private final EventArchive archive;
  private final @Nullable Shard home;
  private final @Nullable OrderMetadataStore metadata;
  private final Map<Integer, Optional<EventInfo>> events = new HashMap<>();

  /**
   * A mapper for lines and for the buyer's view. The shop's view needs {@link OrderService#mapper}.
   *
   * @param home the shard of the orders' events, unless they were deleted; null if unknown
   */
  public OrderMapper(EventArchive archive, @Nullable Shard home) {
    this(archive, home, null);
  }

  OrderMapper(EventArchive archive, @Nullable Shard home, @Nullable OrderMetadataStore metadata) {
    this.archive = archive;
    this.metadata = metadata;
    this.home = home;
  }

  /** The event data needed to name the places and tickets of orders. */
  private record EventInfo(
      String key,
      String name,
      Venue venue,
      SeatLabelRowSplitter rows,
      Prices prices,
      boolean deleted) {
    static EventInfo of(EventView event, boolean deleted) {
      Venue venue = event.venue();
      return new EventInfo(
          event.key(),
          event.name(),
          venue,
          new SeatLabelRowSplitter(venue),
          event.prices(),
          deleted);
    }
  }

  /** Returns a mapper that names an event's places by another version of its chart. */
  public OrderMapper withVenue(int event, Venue venue) {
    OrderMapper other = new OrderMapper(archive, home, metadata);
    other.events.put(
        event,
        Optional.ofNullable(eventInfo(event))
            .map(now ->
                new EventInfo(
                    now.key,
                    now.name,
                    venue,
                    new SeatLabelRowSplitter(venue),
                    now.prices,
                    now.deleted)));
    return other;
  }

  private @Nullable EventInfo eventInfo(int event) {
    return events.computeIfAbsent(event, this::loadEventInfo).orElse(null);
  }

  private Optional<EventInfo> loadEventInfo(int event) {
    EventInfo info = archive.readUnpurged(home, event, view -> EventInfo.of(view, false));
    return Optional.ofNullable(
        info == null ? archive.readPurged(event, view -> EventInfo.of(view, true)) : info);
  }

  public static String formatTime(long wallMillis) {
    return Instant.ofEpochMilli(wallMillis).toString();
  }

  /**
   * Maps an order to its response body.
   *
   * @param logMillis the shard's current time
   * @param secret whether to include the fields that require the secret key
   * @param origin the node's, as the caller knows it
   */
  public Order toBody(
      OrderView order, OrderKeys keys, long logMillis, boolean secret, String origin) {
    EventInfo first = primaryEvent(order);
    String event = first == null ? "" : first.key;
    String key = Secret.ORDER_KEY.redactIfHidden(keys.orderKey(order));
    boolean open = order.state() == OrderState.OPEN;
    boolean upgraded = KeyedLinks.isUpgraded(home == null ? archive.catalogue() : home);
    String link = KeyedLinks.withKey(pagePath(event, order.reference()), key, upgraded);
    ShopNote note = secret ? order.annotations().note() : ShopNote.NONE;
    Map<String, String> values = secret ? metadataOf(order) : Map.of();
    return new Order(
        order.reference(),
        event,
        first == null ? "" : first.name,
        order.state(),
        mapLines(order),
        order.orderFee(),
        order.total(),
        order.currency(),
        Currencies.decimals(order.currency()),
        open ? Math.max(0, order.payByLogMillis() - logMillis) : 0,
        formatTime(order.openedWallMillis()),
        formatTime(order.changedWallMillis()),
        order.refundDue(),
        order.refunded(),
        key,
        link,
        origin + link,
        secret ? order.payment() : null,
        secret ? order.refund() : null,
        secret
            ? order.paymentsToRefund().stream()
                .map(payment -> new DuePayment(payment, order.refundDueOf(payment)))
                .toList()
            : null,
        secret
            ? order.refunds().stream()
                .map(refund -> new Refund(refund.reference(), refund.payment(), refund.amount()))
                .toList()
            : null,
        secret ? order.buyer() : null,
        secret ? order.idempotencyId() : null,
        awaitedPayment(order),
        null,
        order.isCorrected() ? mapCorrections(order) : null,
        secret && !Chargebacks.failedRefundsOf(order).isEmpty()
            ? Chargebacks.failedRefundsOf(order)
            : null,
        !ExternallyPaidOrders.hasPromoCode(order) || !Secret.PRICE_CODE.isVisible()
            ? null
            : order.code(),
        ExternallyPaidOrders.hasPromoCode(order) ? Long.valueOf(order.discount()) : null,
        note.reference().isEmpty() ? null : note.reference(),
        values.isEmpty() ? null : values,
        note.basket().isEmpty() ? null : note.basket(),
        null,
        paymentMethod(order),
        note.source().isEmpty() ? null : OrderSource.decode(note.source()).parameters(),
        open && upgraded && !key.isEmpty()
            ? keys.returnToken(order.group(), order.reference())
            : null);
  }

  public Map<String, String> metadataOf(OrderView order) {
    return Objects.requireNonNull(metadata, "not a mapper for the shop's view").read(order);
  }

  private static @Nullable UsedPaymentMethod paymentMethod(OrderView order) {
    PaymentMethod method = OrderPayment.methodOf(order);
    return method == null
        ? null
        : new UsedPaymentMethod(
            method.apiName(),
            method.displayName(),
            Objects.toString(OrderPayment.refundableUntil(order), null),
            OrderPayment.isLate(order));
  }

  private Corrected mapCorrections(OrderView order) {
    return new Corrected(
        order.corrections().count(),
        mapLines(order.corrections().returned()),
        order.retained(),
        order.corrections().goodwillTotal(),
        order.totalPaid(),
        order.owed());
  }

  private static @Nullable AwaitedPayment awaitedPayment(OrderView order) {
    OfflinePayment payment =
        order.state() == OrderState.CONFIRMED ? OfflinePayment.of(order) : null;
    return payment == null || !payment.method().isDeferred()
        ? null
        : new AwaitedPayment(
            payment.method().apiName(),
            formatTime(payment.deadlineMillis(order)),
            order.outstanding());
  }

  public List<Line> mapLines(OrderView order) {
    return mapLines(order.lines());
  }

  public List<Line> mapLines(List<OrderLine> ofOrder) {
    List<Line> lines = new ArrayList<>(ofOrder.size());
    for (OrderLine line : ofOrder) {
      lines.add(mapLine(line, eventInfo(line.event())));
    }
    return lines;
  }

  private static Line mapLine(OrderLine line, @Nullable EventInfo event) {
    if (event == null) {
      return new Line(
          "",
          "",
          "",
          "",
          "",
          "",
          line.quantity(),
          "",
          "",
          line.ticketType(),
          line.typeNameIn(Prices.FREE),
          line.price(),
          line.fee(),
          line.amount());
    }
    VenueObject object = event.venue.object(line.object());
    Category category = event.venue.categories().get(object.category());
    Section section = event.venue.sections().get(object.section());
    return new Line(
        event.key,
        object.label(),
        SeatLabelRowSplitter.displayedLabel(object),
        object.kind().name().toLowerCase(Locale.ROOT),
        SeatLabelRowSplitter.displayedLabel(section),
        event.rows.rowOf(line.object()),
        line.quantity(),
        category.key(),
        category.label(),
        line.ticketType(),
        line.typeNameIn(event.prices),
        line.price(),
        line.fee(),
        line.amount());
  }

  /** The event under which the order is found: one that is still there, if there is one. */
  private @Nullable EventInfo primaryEvent(OrderView order) {
    EventInfo first = null;
    for (int event : order.events()) {
      EventInfo facts = eventInfo(event);
      if (facts != null && !facts.deleted) {
        return facts;
      }
      first = first == null ? facts : first;
    }
    return first;
  }

  /** The path of an order's page, without its key. */
  public static String pagePath(String event, String reference) {
    return "/o/" + encodePathSegment(event) + "/" + encodePathSegment(reference);
  }

  private static String encodePathSegment(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
