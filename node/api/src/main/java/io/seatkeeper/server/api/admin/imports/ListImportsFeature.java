package io.seatkeeper.server.api.admin.imports;

import io.seatkeeper.server.api.inventory.charts.ImportAnswerStore;
import io.seatkeeper.server.api.inventory.charts.ImportLimiter;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.buyers.OrderReissuer;
import io.seatkeeper.server.api.shop.mails.NotificationService;
import io.seatkeeper.server.api.shop.orders.BuyerRetentionPolicy;
import io.seatkeeper.server.api.shop.orders.OrderOperations;
import io.seatkeeper.server.api.shop.orders.OrderService;
import io.seatkeeper.server.api.shop.tickets.ImportedBarcodeStore;
import java.util.List;

/** Imports of guest lists and members' codes. */
public final class ListImportsFeature extends ApiFeature {
  public ListImportsFeature(
      ApiContext context,
      PromoCodeStore promoCodes,
      ImportLimiter importLimiter,
      ImportAnswerStore answers,
      EventDetailsStore eventDetails,
      OrderService orders,
      OrderOperations operations,
      BuyerRetentionPolicy retention,
      ImportedBarcodeStore barcodes,
      NotificationService notifications,
      OrderReissuer reissuer) {
    PromoCodeImportEndpoint codes =
        new PromoCodeImportEndpoint(
            context.personalData(),
            context.events(),
            context.time(),
            promoCodes,
            eventDetails,
            retention,
            importLimiter,
            answers);
    GuestListImportEndpoint guests =
        new GuestListImportEndpoint(
            context.catalogue(),
            context.personalData(),
            context.events(),
            context.dispatcher(),
            context.time(),
            orders,
            operations,
            retention,
            notifications,
            reissuer,
            barcodes,
            importLimiter,
            answers,
            new GuestRemovalStore(context.stores()));
    // Each has two paths: more parameters on the older one would change the signatures of generated
    // clients.
    addRoutes(
        List.of(
            codes.route("/v1/events/{event}/code-lists/{list}/import"),
            codes.route("/v1/events/{event}/code-lists/{list}/codes"),
            guests.route("/v1/events/{event}/guest-imports"),
            guests.route("/v1/events/{event}/guest-lists")));
  }
}
