package io.seatkeeper.server.api.prices;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.state.CodeUse;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.table.Table;
import io.seatkeeper.server.api.terms.CodeBook;
import io.seatkeeper.server.api.terms.KeptCodes;
import io.seatkeeper.server.api.terms.KeptCodes.KeptList;
import io.seatkeeper.server.api.terms.OwnCodes;
import io.seatkeeper.server.api.terms.PriceDocuments;
import io.seatkeeper.server.auth.ListCodes;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.people.CodeHolders;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All codes of a list, each with a link to the event's page that brings it. */
public final class CodeDownload {
  private final CodeBook book;
  private final CodeHolders holders;

  CodeDownload(CodeBook book, CodeHolders holders) {
    this.book = book;
    this.holders = holders;
  }

  /** What an event knows of its codes. */
  record Seen(Prices prices, List<CodeUse> used) {}

  static Seen find(KnownEvent event) {
    Seen found =
        event
            .shard()
            .read(
                view -> {
                  EventView seen = view.event(event.number());
                  return seen == null ? null : new Seen(seen.prices(), seen.codesUsed());
                });
    if (found == null) {
      throw Problems.eventUnknown(event.key()).thrown();
    }
    return found;
  }

  /** What orders call the codes that they use, by how these are compared. */
  public static Map<String, String> usedSpellings(KnownEvent event) {
    return find(event).used().stream()
        .collect(
            Collectors.toMap(
                use -> KeptCodes.plain(use.code()), CodeUse::code, (first, _) -> first));
  }

  /** The list that a request names. */
  public static KeptList list(KeptCodes kept, Exchange exchange) {
    String key = exchange.param("list");
    KeptList list = kept.named(key);
    if (list == null) {
      throw Problem.of(ProblemCode.CODE_UNKNOWN, "The event has no list of codes " + key + ".")
          .thrown();
    }
    return list;
  }

  Answer answer(Exchange exchange, KnownEvent event, Table table) {
    KeptList list = list(book.of(event), exchange);
    Seen seen = find(event);
    int digits = PriceDocuments.digits(seen.prices().currency());
    Map<String, CodeUse> uses = new HashMap<>();
    seen.used().forEach(use -> uses.put(use.code(), use));
    Consumer<String> line =
        code -> {
          CodeUse use = uses.getOrDefault(code, new CodeUse(code, 0, 0));
          table
              .cell(code)
              .cell(url(exchange, event, code))
              .cell(use.orders())
              .amount(use.saved(), digits)
              .cell(seen.prices().currency());
        };
    if (list.isOwn()) {
      writeOwn(event, list, table, line);
    } else {
      table.head("code", "link", "orders", "saved", "currency");
      ListCodes codes = new ListCodes(list.key());
      for (int number = list.first(); list.has(number); number++) {
        line.accept(codes.code(number));
        table.end();
      }
    }
    return table.answer("codes-" + event.key() + "-" + list.list());
  }

  /** So that the table can be brought again, its headers are those of such a list. */
  private void writeOwn(KnownEvent event, KeptList list, Table table, Consumer<String> line) {
    table.head(
        "code", "link", "orders", "saved", "currency", "name", "uses", "tickets", "from", "until");
    OwnCodes codes = book.own(event, list);
    Map<String, String> names = holders.of(event.workspace(), list.key());
    for (int place = 0; place < codes.codes().size(); place++) {
      OwnCodes.OwnCode code = codes.at(place);
      line.accept(code.code());
      table.cell(names.getOrDefault(code.code(), ""));
      OwnCodes.OwnLimit limit = code.limit();
      Stream.of(limit.mostOrders(), limit.mostTickets(), limit.from(), limit.until())
          .forEach(said -> table.cell(Objects.toString(said, "")));
      table.end();
    }
  }

  static String url(Exchange exchange, KnownEvent event, String code) {
    String inQuery = URLEncoder.encode(code, StandardCharsets.UTF_8).replace("+", "%20");
    return exchange.buyersOrigin() + "/e/" + event.key() + "?code=" + inQuery;
  }
}
