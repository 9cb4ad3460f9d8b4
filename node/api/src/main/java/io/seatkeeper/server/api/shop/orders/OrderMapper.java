package io.seatkeeper.server.api.shop.orders;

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
import io.seatkeeper.server.api.inventory.context.EventArchive;
import io.seatkeeper.server.api.inventory.salesrules.PriceBodies;
import io.seatkeeper.server.api.shop.orders.OrderBodies.AwaitedPayment;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Corrected;
import io.seatkeeper.server.api.shop.orders.OrderBodies.DuePayment;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Line;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Order;
import io.seatkeeper.server.api.shop.orders.OrderBodies.Refund;
import io.seatkeeper.server.auth.OrderKeys;
import io.seatkeeper.server.auth.Secret;
import io.seatkeeper.server.charts.SeatLabelRowSplitter;
import io.seatkeeper.server.payment.OfflinePayment;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Maps orders to their API form, with the names from their current or deleted events. */
public final class OrderMapper {
  private final EventArchive archive;
  private final @Nullable Shard home;
  private final Map<Integer, Optional<Facts>> events = new HashMap<>();

  /**
   * @param home the shard of the orders' events, unless they were deleted; null if unknown
   */
  public OrderMapper(EventArchive archive, @Nullable Shard home) {
    this.archive = archive;
    this.home = home;
  }

  /** The event data needed to name the places and tickets of orders. */
  private record Facts(
      String key,
      String name,
      Venue venue,
      SeatLabelRowSplitter rows,
      Prices prices,
      boolean deleted) {
    static Facts of(EventView event, boolean deleted) {
      Venue venue = event.venue();
      return new Facts(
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
    OrderMapper other = new OrderMapper(archive, home);
    other.events.put(
        event,
        Optional.ofNullable(facts(event))
            .map(
                now ->
                    new Facts(
                        now.key,
                        now.name,
                        venue,
                        new SeatLabelRowSplitter(venue),
                        now.prices,
                        now.deleted)));
    return other;
  }

  private @Nullable Facts facts(int event) {
    return events.computeIfAbsent(event, this::find).orElse(null);
  }

  private Optional<Facts> find(int event) {
    Facts living = archive.living(home, event, seen -> Facts.of(seen, false));
    return Optional.ofNullable(
        living == null ? archive.deleted(event, seen -> Facts.of(seen, true)) : living);
  }

  public static String state(OrderState state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static String time(long wallMillis) {
    return Instant.ofEpochMilli(wallMillis).toString();
  }

  /**
   * Maps an order to its response body.
   *
   * @param logMillis the shard's current time
   * @param secret whether to include the fields that require the secret key
   * @param origin the node's, as the caller knows it
   */
  public Order document(
      OrderView order, OrderKeys keys, long logMillis, boolean secret, String origin) {
    Facts first = first(order);
    String event = first == null ? "" : first.key;
    String key = Secret.ORDER_KEY.shown(keys.key(order.group(), order.reference()));
    boolean open = order.state() == OrderState.OPEN;
    String link = link(event, order.reference(), key);
    ShopNote note = secret ? order.marks().note() : ShopNote.NONE;
    return new Order(
        order.reference(),
        event,
        first == null ? "" : first.name,
        state(order.state()),
        lines(order),
        order.orderFee(),
        order.total(),
        order.currency(),
        PriceBodies.digits(order.currency()),
        open ? Math.max(0, order.payByLogMillis() - logMillis) : 0,
        time(order.openedWallMillis()),
        time(order.changedWallMillis()),
        order.refundDue(),
        order.refunded(),
        key,
        link,
        origin + link,
        secret ? order.payment() : null,
        secret ? order.refund() : null,
        secret
            ? order.paymentsDue().stream()
                .map(payment -> new DuePayment(payment, order.dueOf(payment)))
                .toList()
            : null,
        secret
            ? order.refunds().stream()
                .map(back -> new Refund(back.refund(), back.payment(), back.amount()))
                .toList()
            : null,
        secret ? order.buyer() : null,
        secret ? order.idempotencyId() : null,
        awaited(order),
        null,
        order.isCorrected() ? corrected(order) : null,
        secret && !order.marks().failedRefunds().isEmpty() ? order.marks().failedRefunds() : null,
        !ExternallyPaidOrders.hasOtherCode(order) || !Secret.PRICE_CODE.isShown()
            ? null
            : order.code(),
        ExternallyPaidOrders.hasOtherCode(order) ? Long.valueOf(order.saved()) : null,
        note.reference().isEmpty() ? null : note.reference(),
        note.metadata().isEmpty() ? null : OrderMetadataMapper.metadata(note),
        note.basket().isEmpty() ? null : note.basket(),
        null);
  }

  private Corrected corrected(OrderView order) {
    return new Corrected(
        order.corrections().count(),
        lines(order.corrections().returned()),
        order.kept(),
        order.corrections().allowance(),
        order.paid(),
        order.owed());
  }

  private static @Nullable AwaitedPayment awaited(OrderView order) {
    OfflinePayment payment =
        order.state() == OrderState.CONFIRMED ? OfflinePayment.of(order) : null;
    return payment == null || !payment.way().isLater()
        ? null
        : new AwaitedPayment(payment.way().word(), time(payment.deadlineMillis(order)));
  }

  public List<Line> lines(OrderView order) {
    return lines(order.lines());
  }

  public List<Line> lines(List<OrderLine> ofOrder) {
    List<Line> lines = new ArrayList<>(ofOrder.size());
    for (OrderLine line : ofOrder) {
      lines.add(line(line, facts(line.event())));
    }
    return lines;
  }

  private static Line line(OrderLine line, @Nullable Facts event) {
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
        SeatLabelRowSplitter.label(object),
        object.kind().name().toLowerCase(Locale.ROOT),
        SeatLabelRowSplitter.label(section),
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
  private @Nullable Facts first(OrderView order) {
    Facts first = null;
    for (int event : order.events()) {
      Facts facts = facts(event);
      if (facts != null && !facts.deleted) {
        return facts;
      }
      first = first == null ? facts : first;
    }
    return first;
  }

  /** Returns the path of an order's page; an empty key is omitted. */
  public static String link(String event, String reference, String key) {
    return keyed(link(event, reference), key);
  }

  public static String keyed(String path, String key) {
    return key.isEmpty() ? path : path + "?key=" + key;
  }

  /** The path of an order's page, without its key. */
  public static String link(String event, String reference) {
    return "/o/" + inPath(event) + "/" + inPath(reference);
  }

  private static String inPath(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
