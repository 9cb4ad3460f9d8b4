package io.seatkeeper.server.payment.paylater;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.PagePublicApiKey;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.payment.NotDoneException;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.payment.method.OfflinePayment;
import io.seatkeeper.server.payment.method.OfflinePayment.Way;
import io.seatkeeper.server.payment.method.PaymentMethod;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.BankTransfer;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Counter;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Instructions;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.OfferedMethod;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.OfferedWay;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Ways;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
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
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private static final String CARD = "card";
  private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);

  private final DocumentStore<Ways> store;
  private final DocumentStore<EnabledMethods> enabled;
  private final EventDetailsStore eventDetails;
  private final PageSalePolicy policy;

  public PaymentMethods(
      DocumentStore<Ways> store,
      DocumentStore<EnabledMethods> enabled,
      EventDetailsStore eventDetails,
      PageSalePolicy policy) {
    this.store = store;
    this.enabled = enabled;
    this.eventDetails = eventDetails;
    this.policy = policy;
  }

  public DocumentStore<Ways> store() {
    return store;
  }

  public Ways settingsOf(EventMetadata metadata) {
    return store.get(metadata.workspace(), metadata.key()).record();
  }

  /** The public key with which the page sells an event without cards; empty where it does not. */
  public String pagePublicKey(EventMetadata metadata) {
    if (!policy.maySell(metadata.mode()) || !allowsPayLater(metadata)) {
      return "";
    }
    return metadata.shard().read(ShardView::workspaces).stream()
        .filter(workspace -> workspace.workspace().equals(metadata.workspace()))
        .map(workspace -> PagePublicApiKey.of(workspace.mode(), workspace.tokenSecret().toArray()))
        .findFirst()
        .orElse("");
  }

  /** Whether the event accepts bank transfers or payment at the counter. */
  public boolean allowsPayLater(EventMetadata metadata) {
    Ways ways = settingsOf(metadata);
    return ways.transfer() != null || ways.counter() != null;
  }

  /** Returns the methods available for an order placed now. */
  List<OfferedWay> availableMethods(EventMetadata metadata, Instant now) {
    List<OfferedWay> ways = new ArrayList<>();
    if (settingsOf(metadata).hasCard() && policy.test(metadata.mode())) {
      List<OfferedMethod> onlineMethods =
          onlineMethods(metadata).stream()
              .map(method -> toOffered(method, currencyOf(metadata)))
              .toList();
      ways.add(new OfferedWay(CARD, null, onlineMethods.isEmpty() ? null : onlineMethods));
    }
    for (Way way : List.of(Way.TRANSFER, Way.COUNTER)) {
      Instant until = paymentDeadline(metadata, way, now);
      if (until != null) {
        ways.add(new OfferedWay(way.apiName(), until.toString(), null));
      }
    }
    return ways;
  }

  private static OfferedMethod toOffered(PaymentMethod method, String currency) {
    return new OfferedMethod(
        method.apiName(),
        method.displayName(),
        method.minAmount(currency),
        method.maxAmount(currency));
  }

  private static String currencyOf(EventMetadata event) {
    return event.readOr("", (_, state) -> state.prices().currency());
  }

  /** The methods that the provider's form offers beside cards, in the event's currency. */
  List<PaymentMethod> onlineMethods(EventMetadata event) {
    EnabledMethods enabledMethods = enabled.get(event.workspace(), EnabledMethods.NAME).record();
    PaymentProvider provider = policy.providers().of(event.mode());
    if (enabledMethods.methods().isEmpty() || provider == null) {
      return List.of();
    }
    String currency = currencyOf(event);
    return Stream.of(PaymentMethod.values())
        .filter(method ->
            enabledMethods.offers(method, provider.merchantAccount())
                && provider.supports(method)
                && method.acceptsIn(enabledMethods.country(), currency))
        .toList();
  }

  /** Resolves the methods of a buyer's form. The provider requires exactly that list. */
  public List<PaymentMethod> requireOffered(
      EventMetadata event, OrderView order, List<String> names) {
    List<PaymentMethod> methods =
        onlineMethods(event).stream()
            .filter(method ->
                names.contains(method.apiName()) && method.accepts(order.currency(), order.total()))
            .toList();
    if (methods.size() != names.size()) {
      throw NotDoneException.methodUnavailable().toProblem();
    }
    return methods;
  }

  /** Whether buyers pay on the event's page, and none of its methods is possible any more. */
  public boolean haveAllClosed(EventMetadata event, Instant now) {
    return allowsPayLater(event) && availableMethods(event, now).isEmpty();
  }

  /** The earliest time at which a method may open or close; {@link Instant#MAX} for never. */
  public Instant nextChange(EventMetadata event, Instant now) {
    if (!allowsPayLater(event)) {
      return Instant.MAX;
    }
    ZoneId zone = eventTimes(event).zone();
    Instant midnight = now.atZone(zone).toLocalDate().plusDays(1).atStartOfDay(zone).toInstant();
    return Stream.of(Way.TRANSFER, Way.COUNTER)
        .flatMap(way -> Stream.ofNullable(paymentDeadline(event, way, now)))
        .reduce(midnight, BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  String timeZone(EventMetadata metadata) {
    return eventTimes(metadata).zone().getId();
  }

  private ShowTimeParser eventTimes(EventMetadata metadata) {
    return ShowTimeParser.of(eventDetails.get(metadata.workspace(), metadata.key()).record());
  }

  /** Returns null if the order cannot be paid by this method. */
  public @Nullable Instant paymentDeadline(EventMetadata metadata, Way way, Instant orderTime) {
    return paymentDeadline(metadata, way, orderTime, eventTimes(metadata).starts());
  }

  /** Returns the deadline for a given start, or null if the order could not be paid this way. */
  public @Nullable Instant paymentDeadline(
      EventMetadata metadata, Way way, Instant orderTime, @Nullable Instant starts) {
    Ways ways = settingsOf(metadata);
    ShowTimeParser parser = eventTimes(metadata);
    Instant until = null;
    if (way == Way.TRANSFER && ways.transfer() != null) {
      until = paymentDeadline(ways.transfer(), parser.zone(), orderTime);
      until = starts != null && until.isAfter(starts) ? null : until;
    } else if (way == Way.COUNTER && ways.counter() != null) {
      until = paymentDeadline(ways.counter(), starts, parser.zone(), orderTime);
    }
    return until != null && until.isAfter(orderTime) ? until : null;
  }

  private static Instant paymentDeadline(BankTransfer transfer, ZoneId zone, Instant orderTime) {
    return endOfDayAfter(transfer.days(), zone, orderTime);
  }

  private static @Nullable Instant paymentDeadline(
      Counter counter, @Nullable Instant starts, ZoneId zone, Instant ordered) {
    Instant until = counter.days() == null ? starts : endOfDayAfter(counter.days(), zone, ordered);
    if (until == null || starts == null) {
      return until;
    }
    Instant before = latestDeadline(counter, starts);
    return until.isAfter(before) ? before : until;
  }

  /** The last moment at which a reservation can be paid, if its event starts at a time. */
  public Instant latestDeadline(EventMetadata event, Way way, Instant starts) {
    Counter counter = way == Way.COUNTER ? settingsOf(event).counter() : null;
    return counter == null ? starts : latestDeadline(counter, starts);
  }

  private static Instant latestDeadline(Counter counter, Instant starts) {
    return starts.minus(
        Duration.ofHours(counter.hoursBefore() == null ? 0 : counter.hoursBefore()));
  }

  private static Instant endOfDayAfter(int days, ZoneId zone, Instant orderTime) {
    return orderTime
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
    Ways settings = settingsOf(metadata);
    // The organiser may have disabled the method since the buyer chose it.
    BankTransfer to = payment.method() == Way.TRANSFER ? settings.transfer() : null;
    String counter = settings.counter() == null ? null : settings.counter().text();
    return new Instructions(
        payment.method().apiName(),
        OrderMapper.formatTime(payment.deadlineMillis(order)),
        timeZone(metadata),
        order.outstanding(),
        order.currency(),
        Currencies.decimals(order.currency()),
        order.reference(),
        to == null ? null : to.holder(),
        to == null || to.iban() == null ? null : Iban.formatInGroups(to.iban()),
        to == null ? null : to.bic(),
        to == null ? null : to.account(),
        to != null ? to.text() : payment.method() == Way.COUNTER ? counter : null,
        to == null
            ? null
            : SepaQrCodes.forTransfer(
                to, order.currency(), order.outstanding(), order.reference()));
  }
}
