package io.seatkeeper.server.api;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.server.api.ask.Answers;
import io.seatkeeper.server.api.ask.ProgramFile;
import io.seatkeeper.server.api.ask.Requests;
import io.seatkeeper.server.api.books.SettlementDocuments;
import io.seatkeeper.server.api.buyers.PersonDocuments;
import io.seatkeeper.server.api.changes.ChangeDocuments;
import io.seatkeeper.server.api.changes.WebhookDocuments;
import io.seatkeeper.server.api.events.DeletionDocuments;
import io.seatkeeper.server.api.events.EventAnswers;
import io.seatkeeper.server.api.events.EventRequests;
import io.seatkeeper.server.api.houses.ChartAnswers;
import io.seatkeeper.server.api.lists.ListDocuments;
import io.seatkeeper.server.api.money.DisputeDocuments;
import io.seatkeeper.server.api.money.TillRequests;
import io.seatkeeper.server.api.money.WayRequests;
import io.seatkeeper.server.api.money.WebhookEndpoint;
import io.seatkeeper.server.api.orders.BasketDocuments;
import io.seatkeeper.server.api.orders.CorrectionDocuments;
import io.seatkeeper.server.api.orders.OrderDocuments;
import io.seatkeeper.server.api.receipts.SellerRequests;
import io.seatkeeper.server.api.room.DrawEndpoints;
import io.seatkeeper.server.api.room.JoinEndpoint;
import io.seatkeeper.server.api.room.LineDocuments;
import io.seatkeeper.server.api.room.LineEndpoints;
import io.seatkeeper.server.api.room.LineRequests;
import io.seatkeeper.server.api.room.RegistrationEndpoints;
import io.seatkeeper.server.api.room.RoomEndpoints;
import io.seatkeeper.server.api.seats.SeatAnswers;
import io.seatkeeper.server.api.seats.SeatRequests;
import io.seatkeeper.server.api.setup.SetupDocuments;
import io.seatkeeper.server.api.shows.CallOffDocuments;
import io.seatkeeper.server.api.shows.ShowRequests;
import io.seatkeeper.server.api.terms.CodeRequests;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.api.terms.SaleDocuments;
import io.seatkeeper.server.api.terms.SaleRequests;
import io.seatkeeper.server.api.texts.TextRequests;
import io.seatkeeper.server.api.tickets.DoorDocuments;
import io.seatkeeper.server.charts.ListSample;
import io.seatkeeper.server.cluster.BackupAnswers;
import io.seatkeeper.server.cluster.ClusterAnswers;
import io.seatkeeper.server.json.BodySchemas;
import io.seatkeeper.server.people.BuyerMail;
import io.seatkeeper.server.people.MailRequests;
import io.seatkeeper.server.people.PeopleRequests;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.receipt.ReceiptDocuments;
import io.seatkeeper.server.receipt.TaxRequests;
import io.seatkeeper.server.ticket.TicketDocuments;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The API's description: what all its parts share, a file for each part, and the schemas that are
 * made of records.
 */
final class ApiDocument {
  /** The files in {@code openapi}, most of them called like the package that has the routes. */
  static final List<String> PARTS =
      List.of(
          "seats",
          "room",
          "prices",
          "orders",
          "events",
          "houses",
          "shows",
          "money",
          "tickets",
          "receipts",
          "books",
          "buyers",
          "mails",
          "lists",
          "changes",
          "baskets",
          "texts",
          "setup",
          "api",
          "cluster");

  private ApiDocument() {}

  /** The whole document, made of its shared part. */
  static byte[] bytes(byte[] shared) {
    ApiParts parts = new ApiParts(json(shared));
    PARTS.forEach(part -> parts.add(part, json(ProgramFile.read("openapi/" + part + ".json"))));
    parts.add(
        BodySchemas.in(
            Requests.class,
            SeatRequests.class,
            EventRequests.class,
            KeyRequests.class,
            CodeRequests.class,
            SaleRequests.class,
            CallOffDocuments.class,
            DeletionDocuments.class,
            ShowRequests.class,
            PeopleRequests.class,
            LineRequests.class,
            OrderDocuments.class,
            BasketDocuments.class,
            ChangeDocuments.class,
            WebhookDocuments.class,
            DoorDocuments.class,
            CorrectionDocuments.class,
            WayRequests.class,
            SellerRequests.class,
            SetupDocuments.class,
            SettlementDocuments.class,
            TaxRequests.class,
            TillRequests.class,
            PriceDocuments.class,
            ClusterAnswers.class,
            Answers.class,
            SeatAnswers.class,
            ChartAnswers.class,
            EventAnswers.class,
            KeyAnswers.class,
            PersonDocuments.class,
            DisputeDocuments.class,
            TextRequests.class,
            ListSample.class,
            ListDocuments.class,
            BackupAnswers.class,
            BuyerMail.class,
            MailRequests.class,
            ReceiptDocuments.class,
            TicketDocuments.class,
            DrawEndpoints.class,
            LineDocuments.class,
            LineEndpoints.class,
            JoinEndpoint.class,
            RegistrationEndpoints.class,
            RoomEndpoints.class,
            SaleDocuments.class,
            WebhookEndpoint.class));
    JsonObject document = parts.whole().put("x-problems", problems());
    OpenAnswers.in(document);
    WholeExamples.in(document);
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
