package io.seatkeeper.server.orders.checkout;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.DownloadSlots;
import io.seatkeeper.server.files.tables.StreamedRows;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.orders.OrderBodies.Line;
import io.seatkeeper.server.orders.OrderMapper;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.CheckoutRecord;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.HeldTicket;
import io.seatkeeper.server.tickets.TicketHolders;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports an event's attendees: one row for each line and holder of its paid, free and reserved
 * orders.
 */
final class AttendeeEndpoints {
  private static final String PATH = "/v1/events/{event}/attendees";

  private final PersonalDataStore personalData;
  private final EventDirectory events;
  private final EventArchive archive;
  private final EventDetailsStore eventDetails;
  private final DocumentStore<CheckoutSettings> settings;
  private final MarketingConsents consents;
  private final TicketHolders holders;
  private final DownloadSlots downloads = new DownloadSlots();

  AttendeeEndpoints(
      PersonalDataStore personalData,
      EventDirectory events,
      EventArchive archive,
      EventDetailsStore eventDetails,
      DocumentStore<CheckoutSettings> settings,
      MarketingConsents consents,
      TicketHolders holders) {
    this.personalData = personalData;
    this.events = events;
    this.archive = archive;
    this.eventDetails = eventDetails;
    this.settings = settings;
    this.consents = consents;
    this.holders = holders;
  }

  List<Route> routes() {
    return List.of(
        Route.read(PATH + ".csv", EVENT, SECRET)
            .allowing(KeyRole.BOX_OFFICE)
            .returning(200, Content.CSV)
            .handleOnLoop(exchange -> export(exchange, _ -> new CsvTable())),
        Route.read(PATH + ".xlsx", EVENT, SECRET)
            .allowing(KeyRole.BOX_OFFICE)
            .returning(200, Content.XLSX)
            .handleOnLoop(exchange -> export(exchange, zone -> new XlsxTable("Attendees", zone))));
  }

  private void export(Exchange exchange, Function<ZoneId, TableExport> format) {
    downloads.send(
        exchange,
        "attendees-" + exchange.param("event"),
        () -> {
          EventMetadata event = events.find(exchange);
          List<OrderView> orders =
              event.shard().read(view -> view.orders(event.number())).stream()
                  .filter(order -> order.state().isBooked())
                  .toList();
          TableExport table =
              format.apply(
                  ShowTimeParser.of(eventDetails.get(event.workspace(), event.key()).record())
                      .zone());
          return new StreamedRows<>(
              table, orders.iterator(), new Rows(event, orders, table)::writeOrder);
        });
  }

  private final class Rows {
    private final EventMetadata event;
    private final TableExport table;
    private final OrderMapper mapper;

    /** By key. A question that was removed keeps its column while anybody's answer is stored. */
    private final Map<String, String> questions = new LinkedHashMap<>();

    Rows(EventMetadata event, List<OrderView> orders, TableExport table) {
      this.event = event;
      this.table = table;
      this.mapper = new OrderMapper(archive, event.shard());
      settings
          .get(event.workspace(), event.key())
          .record()
          .questionsAsked()
          .forEach(question -> questions.put(question.key(), question.label()));
      orders.stream()
          .flatMap(order -> Stream.ofNullable(buyerOf(order)))
          .flatMap(buyer -> buyer.checkoutOrNone().answers().stream())
          .forEach(answer -> questions.putIfAbsent(answer.key(), answer.question()));
      Stream<String> headings =
          Stream.of(
              "name",
              "email",
              "order",
              "status",
              "ticket type",
              "place",
              "tickets",
              "price with fee",
              "currency",
              "ordered" + table.timeZoneSuffix(),
              "language",
              "marketing consent" + table.timeZoneSuffix(),
              "terms accepted" + table.timeZoneSuffix());
      table.headerRow(Stream.concat(headings, questions.values().stream()).toArray(String[]::new));
    }

    private @Nullable Buyer buyerOf(OrderView order) {
      PersonalDataStore.StoredBuyer record =
          personalData.buyer(order.workspace(), order.group(), order.reference());
      return record == null ? null : record.buyer();
    }

    void writeOrder(OrderView order) {
      Buyer buyer = buyerOf(order);
      if (order.annotations().tickets().transfers().isEmpty()) {
        order.lines().forEach(line -> writeRow(order, buyer, line, null));
        return;
      }
      holders.ticketsOf(event.shard(), order).stream()
          .collect(
              Collectors.groupingBy(
                  ticket -> List.of(ticket.line(), ticket.holderKey()),
                  LinkedHashMap::new,
                  Collectors.toList()))
          .values()
          .forEach(tickets ->
              writeRow(
                  order,
                  buyer,
                  tickets.getFirst().line().withQuantity(tickets.size()),
                  tickets.getFirst().transferred() ? tickets.getFirst() : null));
    }

    /**
     * @param receivedTicket one of the tickets if a recipient holds them, to whom the buyer's
     *     answers do not apply
     */
    private void writeRow(
        OrderView order,
        @Nullable Buyer orderedBy,
        OrderLine tickets,
        @Nullable HeldTicket receivedTicket) {
      if (tickets.event() != event.number()) {
        return;
      }
      Line line = mapper.mapLines(List.of(tickets)).getFirst();
      Buyer buyer = receivedTicket == null ? orderedBy : null;
      CheckoutRecord checkout = buyer == null ? CheckoutRecord.NONE : buyer.checkoutOrNone();
      table
          .cell(
              receivedTicket != null
                  ? receivedTicket.recipientName()
                  : buyer == null ? "" : buyer.name())
          .cell(
              receivedTicket != null
                  ? receivedTicket.recipientMail()
                  : buyer == null ? "" : buyer.mail())
          .cell(order.reference())
          .cell(order.awaitsPayment() ? "awaiting payment" : order.isFree() ? "free" : "paid")
          .cell(line.ticketTypeName())
          .cell(line.displayedLabel())
          .cell(line.quantity())
          .amountCell(line.price() + line.fee(), Currencies.decimals(order.currency()))
          .cell(order.currency())
          .timeCell(order.openedWallMillis())
          .cell(buyer == null ? "" : buyer.language());
      writeTime(
          receivedTicket == null && MarketingConsents.isVerified(order, buyer)
              ? consents.givenAt(order.workspace(), order.group(), order.reference())
              : null);
      writeTime(checkout.termsAcceptedAt());
      questions.keySet().forEach(key -> table.cell(checkout.answerTo(key)));
      table.endRow();
    }

    private void writeTime(@Nullable String at) {
      if (at == null) {
        table.cell("");
      } else {
        table.timeCell(Instant.parse(at).toEpochMilli());
      }
    }
  }
}
