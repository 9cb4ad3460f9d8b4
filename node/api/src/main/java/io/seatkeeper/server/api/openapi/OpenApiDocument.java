package io.seatkeeper.server.api.openapi;

import io.seatkeeper.server.api.access.KeyRequests;
import io.seatkeeper.server.api.access.KeyResponses;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.buyers.PersonExportBodies;
import io.seatkeeper.server.api.changes.ChangeBodies;
import io.seatkeeper.server.api.changes.WebhookBodies;
import io.seatkeeper.server.api.charts.ChartResponses;
import io.seatkeeper.server.api.cluster.BackupResponses;
import io.seatkeeper.server.api.cluster.ClusterResponses;
import io.seatkeeper.server.api.context.ClasspathFile;
import io.seatkeeper.server.api.context.CommonRequests;
import io.seatkeeper.server.api.context.CommonResponses;
import io.seatkeeper.server.api.events.DeletionBodies;
import io.seatkeeper.server.api.events.EventRequests;
import io.seatkeeper.server.api.events.EventResponses;
import io.seatkeeper.server.api.events.PublicShowBodies;
import io.seatkeeper.server.api.imports.ListImportBodies;
import io.seatkeeper.server.api.messages.MessageBodies;
import io.seatkeeper.server.api.orders.BasketBodies;
import io.seatkeeper.server.api.orders.CorrectionBodies;
import io.seatkeeper.server.api.orders.OrderBodies;
import io.seatkeeper.server.api.payments.DisputeBodies;
import io.seatkeeper.server.api.payments.PaymentMethodRequests;
import io.seatkeeper.server.api.payments.PaymentWebhookEndpoint;
import io.seatkeeper.server.api.payments.TillRequests;
import io.seatkeeper.server.api.resale.ResaleBodies;
import io.seatkeeper.server.api.restore.RestoreBodies;
import io.seatkeeper.server.api.salesrules.CheckoutBodies;
import io.seatkeeper.server.api.salesrules.PriceBodies;
import io.seatkeeper.server.api.salesrules.PromoCodeRequests;
import io.seatkeeper.server.api.salesrules.SaleBodies;
import io.seatkeeper.server.api.salesrules.SaleRequests;
import io.seatkeeper.server.api.salesrules.TierBodies;
import io.seatkeeper.server.api.seats.SeatRequests;
import io.seatkeeper.server.api.seats.SeatResponses;
import io.seatkeeper.server.api.settlements.SettlementBodies;
import io.seatkeeper.server.api.setup.SetupBodies;
import io.seatkeeper.server.api.shows.EventCancellationBodies;
import io.seatkeeper.server.api.shows.EventDetailsBodies;
import io.seatkeeper.server.api.shows.SellerRequests;
import io.seatkeeper.server.api.staff.StaffBodies;
import io.seatkeeper.server.api.texts.TextRequests;
import io.seatkeeper.server.api.tickets.CheckInBodies;
import io.seatkeeper.server.api.tickets.ResalePolicy;
import io.seatkeeper.server.api.waitingroom.QueueBodies;
import io.seatkeeper.server.api.waitingroom.QueueDrawEndpoints;
import io.seatkeeper.server.api.waitingroom.QueueEndpoints;
import io.seatkeeper.server.api.waitingroom.QueueJoinEndpoint;
import io.seatkeeper.server.api.waitingroom.QueueRegistrationEndpoints;
import io.seatkeeper.server.api.waitingroom.QueueRequests;
import io.seatkeeper.server.api.waitingroom.WaitingRoomEndpoints;
import io.seatkeeper.server.json.BodySchemas;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.question.ListSample;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.CheckoutRecord;
import io.seatkeeper.server.ticketing.personaldata.MailRequests;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests;
import io.seatkeeper.server.ticketing.receipt.ReceiptBodies;
import io.seatkeeper.server.ticketing.receipt.TaxRequests;
import io.seatkeeper.server.ticketing.ticket.TicketBodies;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Builds the OpenAPI document from a shared base, one file per feature, and the schemas generated
 * from records.
 */
public final class OpenApiDocument {
  /** The files in {@code openapi}, most of them called like the package that has the routes. */
  static final List<String> PARTS =
      List.of(
          "seats",
          "room",
          "prices",
          "orders",
          "resale",
          "events",
          "houses",
          "shows",
          "money",
          "tickets",
          "receipts",
          "books",
          "buyers",
          "mails",
          "checkout",
          "messages",
          "staff",
          "restore",
          "lists",
          "changes",
          "baskets",
          "texts",
          "setup",
          "api",
          "cluster");

  private OpenApiDocument() {}

  /** The whole document, made of its shared part. */
  public static byte[] bytes(byte[] shared) {
    OpenApiMerger merger = new OpenApiMerger(json(shared));
    PARTS.forEach(part -> merger.add(part, json(ClasspathFile.read("openapi/" + part + ".json"))));
    merger.add(
        BodySchemas.in(
            CommonRequests.class,
            SeatRequests.class,
            EventRequests.class,
            KeyRequests.class,
            PromoCodeRequests.class,
            SaleRequests.class,
            EventCancellationBodies.class,
            DeletionBodies.class,
            EventDetailsBodies.class,
            PersonalDataRequests.class,
            QueueRequests.class,
            OrderBodies.class,
            BasketBodies.class,
            ChangeBodies.class,
            WebhookBodies.class,
            CheckInBodies.class,
            CorrectionBodies.class,
            PaymentMethodRequests.class,
            SellerRequests.class,
            SetupBodies.class,
            SettlementBodies.class,
            TaxRequests.class,
            TillRequests.class,
            PriceBodies.class,
            ClusterResponses.class,
            CommonResponses.class,
            SeatResponses.class,
            ChartResponses.class,
            EventResponses.class,
            KeyResponses.class,
            PersonExportBodies.class,
            DisputeBodies.class,
            TextRequests.class,
            ListSample.class,
            ListImportBodies.class,
            BackupResponses.class,
            BuyerMail.class,
            MailRequests.class,
            CheckoutRecord.class,
            CheckoutBodies.class,
            TierBodies.class,
            PublicShowBodies.class,
            MessageBodies.class,
            ResaleBodies.class,
            ResalePolicy.class,
            StaffBodies.class,
            RestoreBodies.class,
            ReceiptBodies.class,
            TicketBodies.class,
            QueueDrawEndpoints.class,
            QueueBodies.class,
            QueueEndpoints.class,
            QueueJoinEndpoint.class,
            QueueRegistrationEndpoints.class,
            WaitingRoomEndpoints.class,
            SaleBodies.class,
            PaymentWebhookEndpoint.class));
    JsonObject document = merger.whole().put("x-problems", problems());
    ExtensibleSchemas.in(document);
    ExampleCompleter.in(document);
    return document.toBuffer().getBytes();
  }

  /** Every reason for a refusal: the edge's, then the engine's with their numbers. */
  private static JsonArray problems() {
    JsonArray problems = new JsonArray();
    for (ProblemCode code : ProblemCode.values()) {
      problems.add(problem(code.name(), code.status()).put("meaning", code.title()));
    }
    for (Rejection rejection : Rejection.values()) {
      problems.add(
          problem(rejection.name(), Problem.statusOf(rejection.kind()))
              .put("number", rejection.number())
              .put("meaning", rejection.explain("…")));
    }
    return problems;
  }

  private static JsonObject problem(String code, int status) {
    return new JsonObject().put("code", code).put("status", status);
  }

  private static JsonObject json(byte[] file) {
    return new JsonObject(Buffer.buffer(file));
  }
}
