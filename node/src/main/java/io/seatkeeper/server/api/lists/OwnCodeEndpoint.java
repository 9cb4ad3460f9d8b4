package io.seatkeeper.server.api.lists;

import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.houses.Imports;
import io.seatkeeper.server.api.lists.ListDocuments.BroughtCodes;
import io.seatkeeper.server.api.orders.BuyerTimes;
import io.seatkeeper.server.api.prices.CodeDownload;
import io.seatkeeper.server.api.shows.ShowBook;
import io.seatkeeper.server.api.table.ListQuery;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.api.terms.KeptCodes;
import io.seatkeeper.server.api.terms.KeptCodes.KeptList;
import io.seatkeeper.server.api.terms.OwnCodes;
import io.seatkeeper.server.charts.Fault;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Endpoint;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.people.CodeHolders;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.sheets.TableFile;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** Takes the codes of a list from a spreadsheet, in place of those that it had. */
final class OwnCodeEndpoint {
  /** What fits into one entry of the log, as nodes are usually set. */
  private static final int MOST_KEPT_BYTES = 1_000_000;

  private final TimeSource time;
  private final EventDirectory events;
  private final CodeBook book;
  private final CodeHolders holders;
  private final ShowBook shows;
  private final BuyerTimes times;
  private final Imports imports;

  OwnCodeEndpoint(Ground ground, CodeBook book, ShowBook shows, BuyerTimes times, Imports imports) {
    this.time = ground.time();
    this.events = ground.events();
    this.holders = new CodeHolders(ground.people());
    this.book = book;
    this.shows = shows;
    this.times = times;
    this.imports = imports;
  }

  Route route() {
    return Route.put(
            "/v1/events/{event}/code-lists/{list}/codes",
            Access.SECRET,
            Endpoint.blocking(this::set))
        .withLongBody(TableFile.MOST_BYTES)
        .taking(BroughtList.CHECK, BroughtList.SHEET, BroughtList.ENCODING);
  }

  private Answer set(Exchange exchange) throws InterruptedException, ExecutionException {
    KnownEvent event = events.find(exchange);
    // A list can be checked before it is made.
    KeptList list =
        ListQuery.flag(exchange, BroughtList.CHECK, false) ? null : ownList(event, exchange);
    ListFindings findings = new ListFindings();
    OwnCodeReader.Read read =
        imports.readTable(exchange.body().bytes(), () -> read(exchange, event, findings));
    Answer answer =
        Answer.json(
            200,
            Json.type(BroughtCodes.class),
            new BroughtCodes(read.codes().codes().size(), read.names().size(), findings.notes()));
    if (list == null) {
      return answer;
    }
    Reply reply = book.setOwn(event, list, read.codes());
    holders.keep(
        event.workspace(),
        list.key(),
        read.names(),
        times.endWallMillis(event.workspace(), event.key(), true));
    return Sender.stamped(answer, reply);
  }

  private KeptList ownList(KnownEvent event, Exchange exchange) {
    KeptList list = CodeDownload.list(book.of(event), exchange);
    if (!list.isOwn()) {
      throw Problem.of(
              ProblemCode.VALUE_INVALID,
              "The codes of this list were made here, and stay. For your own, make a list with 0"
                  + " codes.")
          .about("list")
          .thrown();
    }
    return list;
  }

  private OwnCodeReader.Read read(Exchange exchange, KnownEvent event, ListFindings findings) {
    BroughtList lines = BroughtList.of(exchange, OwnCodeReader.FORM, findings);
    Map<String, String> others = others(event, exchange.param("list"));
    OwnCodeReader.Read read =
        new OwnCodeReader(lines, zone(event), CodeDownload.usedSpellings(event), findings, time)
            .read(code -> others.get(KeptCodes.plain(code)));
    if (Json.type(OwnCodes.class).toJsonBytes(read.codes()).length > MOST_KEPT_BYTES) {
      throw ListFindings.refusal(
          "",
          Fault.Code.TOO_LARGE,
          "The codes and their dates have more than 1 MB together. Make two lists of them.",
          null);
    }
    return read;
  }

  /** Where the event has codes besides a list, by how they are compared. */
  private Map<String, String> others(KnownEvent event, String key) {
    KeptCodes kept = book.of(event);
    Map<String, String> others = new HashMap<>();
    for (KeptList list : kept.lists()) {
      if (list.isOwn() && !list.ended() && !list.list().equals(key)) {
        String where = "in the list " + list.name();
        book.own(event, list).codes().forEach(code -> others.put(KeptCodes.plain(code), where));
      }
    }
    kept.codes().forEach(code -> others.put(code.plain(), "as " + code.code()));
    return others;
  }

  private ZoneId zone(KnownEvent event) {
    String zone = shows.of(event.workspace(), event.key()).record().timeZone();
    return ZoneId.of(zone == null ? "UTC" : zone);
  }
}
