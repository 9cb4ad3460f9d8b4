package io.seatkeeper.server.api.shop.buyers;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.avaje.json.JsonWriter;
import io.avaje.jsonb.JsonType;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.api.inventory.context.EventDirectory;
import io.seatkeeper.server.api.shop.buyers.PersonExportBodies.MadePayment;
import io.seatkeeper.server.api.shop.buyers.PersonExportBodies.PersonsOrder;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.orders.OrderService.Shown;
import io.seatkeeper.server.api.shop.receipts.ReceiptService;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.ticketing.personaldata.DataSubject;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests.Person;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Exports all data stored about a person: names, addresses and orders. */
public final class PersonalDataExportEndpoint {
  private static final JsonType<PersonsOrder> ORDER = Json.type(PersonsOrder.class);
  private static final int GONE = 404;

  private final PersonalDataStore people;
  private final OrderService orders;
  private final ReceiptService receipts;
  private final OrderCheckIns ins;

  public PersonalDataExportEndpoint(
      PersonalDataStore people, OrderService orders, ReceiptService receipts, OrderCheckIns ins) {
    this.people = people;
    this.orders = orders;
    this.receipts = receipts;
    this.ins = ins;
  }

  public Route route() {
    return Route.postUnkeyed("/v1/people/copy", WORKSPACE, SECRET)
        .accepting(Person.class)
        .returning(200, Content.schema("PersonCopy", PersonsOrder.class))
        .handle(this::copy);
  }

  private ApiResponse copy(Exchange exchange) {
    String mail = exchange.body(Person.class).mail();
    List<PersonalDataRecord> records =
        people.index().about(exchange.credential().workspace(), mail);
    List<PersonsOrder> theirs =
        named(records).stream()
            .map(name -> order(exchange, name))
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
              records.forEach(record -> write(record, writer));
              writer.endArray();
              writer.name("orders");
              writer.beginArray();
              theirs.forEach(order -> ORDER.toJson(order, writer));
              writer.endArray();
              writer.endObject();
            }));
  }

  private static Collection<OrderName> named(List<PersonalDataRecord> records) {
    Map<List<String>, OrderName> orders = new LinkedHashMap<>();
    for (PersonalDataRecord record : records) {
      DataSubject about = PersonalDataStore.concerned(record);
      if (about.event() != null && about.order() != null) {
        orders.putIfAbsent(
            List.of(EventDirectory.groupOf(about.event()), about.order()),
            new OrderName(about.event(), about.order()));
      }
    }
    return orders.values();
  }

  /** Writes the stored record verbatim, so that the export omits nothing. */
  private static void write(PersonalDataRecord record, JsonWriter writer) {
    writer.beginObject();
    writer.name("kind");
    writer.value(record.kind());
    writer.name("keptUntil");
    writer.value(BuyerEndpoints.instant(record.endsWallMillis()));
    writer.name("content");
    Json.copy(record.bytes().toArray(), writer);
    writer.endObject();
  }

  /** Also finds orders of deleted events. Returns null if only the buyer is still stored. */
  private @Nullable PersonsOrder order(Exchange exchange, OrderName name) {
    Shown shown;
    try {
      shown = orders.show(name.event(), name.reference(), exchange.credential(), null);
    } catch (ProblemException e) {
      if (e.problem().status() == GONE) {
        return null;
      }
      throw e;
    }
    return new PersonsOrder(
        shown
            .words()
            .document(
                shown.order(), shown.keys(), shown.logMillis(), true, exchange.buyersOrigin()),
        payments(shown.order()),
        receipts.of(shown, exchange.buyersOrigin()),
        ins.of(shown));
  }

  private static List<MadePayment> payments(OrderView order) {
    List<MadePayment> made = new ArrayList<>();
    if (order.isTaken() && !order.isFree()) {
      made.add(new MadePayment(order.payment(), order.charged()));
    }
    for (String second : order.ledger().secondPayments()) {
      made.add(new MadePayment(second, order.charged()));
    }
    for (FurtherPayment further : order.corrections().payments()) {
      made.add(new MadePayment(further.payment(), further.amount()));
    }
    return made;
  }
}
