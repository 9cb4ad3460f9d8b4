package io.seatkeeper.server.sales.codes;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.server.api.bodies.Currencies;
import io.seatkeeper.server.auth.SignedPromoCodes;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.sales.codes.EventPromoCodes.KeptList;
import io.seatkeeper.server.state.events.EventMetadata;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Exports all promo codes of a list, each with a link to the event's page that applies it. */
public final class PromoCodeExport {
  private final PromoCodeStore store;
  private final PromoCodeHolderStore codeHolderStore;

  PromoCodeExport(PromoCodeStore store, PromoCodeHolderStore codeHolderStore) {
    this.store = store;
    this.codeHolderStore = codeHolderStore;
  }

  /** An event's prices and promo code usage. */
  record UsageState(Prices prices, List<PromoCodeUsage> used) {}

  static UsageState readUsage(EventMetadata metadata) {
    return metadata.read((_, event) -> new UsageState(event.prices(), event.codesUsed()));
  }

  /** Maps each normalised code to its spelling in orders. */
  public static Map<String, String> usedSpellings(EventMetadata metadata) {
    return readUsage(metadata).used().stream()
        .collect(
            Collectors.toMap(
                use -> EventPromoCodes.normalise(use.code()),
                PromoCodeUsage::code,
                (first, _) -> first));
  }

  public static KeptList requireList(EventPromoCodes promoCodes, Exchange exchange) {
    String key = exchange.param("list");
    KeptList list = promoCodes.findList(key);
    if (list == null) {
      throw Problem.of(
              ProblemCode.CODE_UNKNOWN, "The event has no promo code list named " + key + ".")
          .toException();
    }
    return list;
  }

  ApiResponse exportList(Exchange exchange, EventMetadata metadata, TableExport table) {
    KeptList list = requireList(store.get(metadata), exchange);
    UsageState usage = readUsage(metadata);
    int digits = Currencies.decimals(usage.prices().currency());
    Map<String, PromoCodeUsage> uses = new HashMap<>();
    usage.used().forEach(use -> uses.put(use.code(), use));
    Consumer<String> line =
        code -> {
          PromoCodeUsage use = uses.getOrDefault(code, new PromoCodeUsage(code, 0, 0));
          table
              .cell(code)
              .cell(linkWithCode(exchange, metadata, code))
              .cell(use.orders())
              .amountCell(use.saved(), digits)
              .cell(usage.prices().currency());
        };
    if (list.isImported()) {
      writeImported(metadata, list, table, line);
    } else {
      table.headerRow("code", "link", "orders", "saved", "currency");
      SignedPromoCodes codes = new SignedPromoCodes(list.key());
      for (int number = list.first(); list.containsNumber(number); number++) {
        line.accept(codes.code(number));
        table.endRow();
      }
    }
    return table.toResponse("codes-" + metadata.key() + "-" + list.list());
  }

  /** Uses the import's headers, so that the file can be imported again. */
  private void writeImported(
      EventMetadata metadata, KeptList list, TableExport table, Consumer<String> line) {
    table.headerRow(
        "code", "link", "orders", "saved", "currency", "name", "uses", "tickets", "from", "until");
    ImportedCodes codes = store.importedCodes(metadata, list);
    Map<String, String> names = codeHolderStore.namesByCode(metadata.workspace(), list.key());
    for (int place = 0; place < codes.codes().size(); place++) {
      ImportedCodes.OwnCode code = codes.codeAt(place);
      line.accept(code.code());
      table.cell(names.getOrDefault(code.code(), ""));
      ImportedCodes.OwnLimit limit = code.limit();
      Stream.of(limit.mostOrders(), limit.mostTickets(), limit.from(), limit.until())
          .forEach(value -> table.cell(Objects.toString(value, "")));
      table.endRow();
    }
  }

  static String linkWithCode(Exchange exchange, EventMetadata metadata, String code) {
    String inQuery = URLEncoder.encode(code, StandardCharsets.UTF_8).replace("+", "%20");
    return exchange.buyersOrigin() + "/e/" + metadata.key() + "?code=" + inQuery;
  }
}
