package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.avaje.json.JsonWriter;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.accounting.receipts.ReceiptService;
import io.seatkeeper.server.cellcalls.CellResponses;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.orders.OrderAccess;
import io.seatkeeper.server.orders.OrderAccess.AuthorisedOrder;
import io.seatkeeper.server.orders.OrderService;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.personaldata.buyers.PersonExportBodies.MadePayment;
import io.seatkeeper.server.personaldata.buyers.PersonExportBodies.PersonsOrder;
import io.seatkeeper.server.personaldata.store.DataSubject;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Person;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventDirectory;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Exports all data stored about a person: names, addresses and orders. */
public final class PersonalDataExportEndpoint {
  private static final JsonType<PersonsOrder> ORDER = Json.type(PersonsOrder.class);
  private static final int NOT_FOUND = 404;

  private final PersonalDataStore personalData;
  private final OrderAccess orderAccess;
  private final ReceiptService receipts;
  private final OrderCheckIns checkIns;

  public PersonalDataExportEndpoint(
      PersonalDataStore personalData,
      OrderService orders,
      ReceiptService receipts,
      OrderCheckIns checkIns) {
    this.personalData = personalData;
    this.orderAccess = new OrderAccess(orders);
    this.receipts = receipts;
    this.checkIns = checkIns;
  }

  public Route route() {
    return Route.postUnkeyed("/v1/people/copy", WORKSPACE, SECRET)
        .routedTo(new CellRouting.Merged((_, responses) -> mergeExports(responses)))
        .accepting(Person.class)
        .returning(200, Content.schema("PersonCopy", PersonsOrder.class))
        .handle(this::export);
  }

  private ApiResponse export(Exchange exchange) {
    String mail = exchange.body(Person.class).mail();
    List<PersonalDataRecord> records =
        personalData.index().recordsAbout(exchange.credential().workspace(), mail);
    List<PersonsOrder> personsOrders =
        referencedOrders(records).stream()
            .map(name -> exportOrder(exchange, name))
            .filter(Objects::nonNull)
            .toList();
    return ApiResponse.json(
        200,
        Json.write(
            256,
            writer -> {
              writer.beginObject();
              writer.name("items");
              writer.beginArray();
              records.forEach(record -> writeRecord(record, writer));
              writer.endArray();
              writer.name("orders");
              writer.beginArray();
              personsOrders.forEach(order -> ORDER.toJson(order, writer));
              writer.endArray();
              writer.endObject();
            }));
  }

  private static Collection<OrderName> referencedOrders(List<PersonalDataRecord> records) {
    Map<List<String>, OrderName> orders = new LinkedHashMap<>();
    for (PersonalDataRecord record : records) {
      DataSubject subject = PersonalDataStore.subjectOf(record);
      if (subject.event() != null && subject.order() != null) {
        orders.putIfAbsent(
            List.of(EventDirectory.groupOf(subject.event()), subject.order()),
            new OrderName(subject.event(), subject.order()));
      }
    }
    return orders.values();
  }

  /** Writes the stored record verbatim, so that the export omits nothing. */
  private static void writeRecord(PersonalDataRecord record, JsonWriter writer) {
    writer.beginObject();
    writer.name("kind");
    writer.value(record.kind());
    writer.name("keptUntil");
    writer.value(BuyerEndpoints.formatExpiry(record.endsWallMillis()));
    writer.name("content");
    Json.writeRaw(record.bytes().toArray(), writer);
    writer.endObject();
  }

  /** Also finds orders of deleted events. Returns null if only the buyer is still stored. */
  private @Nullable PersonsOrder exportOrder(Exchange exchange, OrderName name) {
    AuthorisedOrder authorisedOrder;
    try {
      authorisedOrder =
          orderAccess.findAuthorised(name.event(), name.reference(), exchange.credential(), null);
    } catch (ProblemException e) {
      if (e.problem().status() == NOT_FOUND) {
        return null;
      }
      throw e;
    }
    return new PersonsOrder(
        authorisedOrder
            .mapper()
            .toBody(
                authorisedOrder.order(),
                authorisedOrder.keys(),
                authorisedOrder.logMillis(),
                true,
                exchange.buyersOrigin()),
        capturedPayments(authorisedOrder.order()),
        receipts.receiptsOf(authorisedOrder, exchange.buyersOrigin()),
        checkIns.listScans(authorisedOrder));
  }

  private static List<MadePayment> capturedPayments(OrderView order) {
    return order.movements().stream()
        .filter(Movement::isPayment)
        .map(payment -> new MadePayment(payment.payment(), payment.amount()))
        .toList();
  }

  private static ApiResponse mergeExports(CellResponses responses) {
    JsonObject union = JsonObject.of("items", new JsonArray(), "orders", new JsonArray());
    for (Buffer body : responses.requireAll()) {
      JsonObject part = new JsonObject(body);
      union.fieldNames().forEach(list -> union.getJsonArray(list).addAll(part.getJsonArray(list)));
    }
    return ApiResponse.json(200, union.toBuffer().getBytes());
  }
}
