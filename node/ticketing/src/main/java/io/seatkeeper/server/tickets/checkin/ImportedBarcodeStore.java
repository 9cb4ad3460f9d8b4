package io.seatkeeper.server.tickets.checkin;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.orders.conversion.IssuedFactsLookup;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores which tickets the barcodes of another system stand for. Only hashes are stored and sent to
 * scanners. Not for event loops.
 */
public final class ImportedBarcodeStore {

  public static final DocumentKind<Part> KIND =
      new DocumentKind<>(
          "barcodes/",
          Part.class,
          new Part(Map.of()),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_CHECK_IN,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** Each is one log entry; together they hold the tickets of the largest venue. */
  private static final int PARTS = 16;

  private static final int HASH_BYTES = 8;

  private final DocumentStore<Part> documents;
  private final IssuedFactsLookup issued;

  /** A barcode that is to admit one person of an order. */
  public record BarcodeRequest(String order, int object, String barcode) {}

  /**
   * @param orders the entries of each order, as {@link Entry#encode()}
   */
  @Json
  record Part(Map<String, List<String>> orders) {}

  /** A barcode and its ticket. */
  record Entry(String hash, int object, int ordinal) {
    static Entry parse(String text) {
      String[] parts = text.split(" ", -1);
      return new Entry(parts[0], Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
    }

    String encode() {
      return hash + " " + object + " " + ordinal;
    }

    boolean isForTicket(TicketPlace ticket) {
      return ticket.object() == object && ticket.ordinal() == ordinal;
    }
  }

  public ImportedBarcodeStore(DocumentStores stores, IssuedFactsLookup issued) {
    this.documents = stores.of(KIND);
    this.issued = issued;
  }

  /** In upper case, because scanners that type may change the case. */
  public static String hash(String barcode) {
    byte[] digest =
        WorkspaceKeys.sha256()
            .digest(barcode.strip().toUpperCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }

  private static String documentName(EventMetadata event, int part) {
    return event.key() + ArchiveDocuments.PART + part;
  }

  /** An event's entries by order. */
  Map<String, List<Entry>> entriesByOrder(EventMetadata event) {
    Map<String, List<Entry>> result = new TreeMap<>();
    for (int part = 0; part < PARTS; part++) {
      documents
          .get(event.workspace(), documentName(event, part))
          .record()
          .orders
          .forEach((order, texts) -> result.put(order, texts.stream().map(Entry::parse).toList()));
    }
    return result;
  }

  /** Adds barcodes, and removes those of cancelled rows and of their previous orders. */
  public void update(EventMetadata event, List<BarcodeRequest> requests, Set<String> endedBarcodes)
      throws InterruptedException {
    Set<String> listedHashes =
        endedBarcodes.stream()
            .map(ImportedBarcodeStore::hash)
            .collect(Collectors.toCollection(HashSet::new));
    Map<String, List<BarcodeRequest>> byOrder =
        requests.stream().collect(Collectors.groupingBy(BarcodeRequest::order));
    Set<String> keptKeys = new HashSet<>();
    for (BarcodeRequest request : requests) {
      listedHashes.add(hash(request.barcode));
      keptKeys.add(request.order + " " + hash(request.barcode));
    }
    for (int part = 0; part < PARTS && !listedHashes.isEmpty(); part++) {
      DocumentStore.Versioned<Part> before =
          documents.get(event.workspace(), documentName(event, part));
      Map<String, List<String>> next = new TreeMap<>();
      Set<String> orders = new TreeSet<>(before.record().orders.keySet());
      int partIndex = part;
      byOrder.keySet().stream()
          .filter(order -> Math.floorMod(order.hashCode(), PARTS) == partIndex)
          .forEach(orders::add);
      for (String order : orders) {
        List<Entry> entries =
            before.record().orders.getOrDefault(order, List.of()).stream()
                .map(Entry::parse)
                .filter(entry ->
                    !listedHashes.contains(entry.hash)
                        || keptKeys.contains(order + " " + entry.hash))
                .collect(Collectors.toCollection(ArrayList::new));
        assignToTickets(event, order, byOrder.getOrDefault(order, List.of()), entries);
        if (!entries.isEmpty()) {
          next.put(order, entries.stream().map(Entry::encode).toList());
        }
      }
      if (!next.equals(before.record().orders)) {
        documents.store(
            event.workspace(), documentName(event, part), before.revision(), new Part(next));
      }
    }
  }

  /** A barcode keeps its ticket while that is valid. Otherwise it gets one that has no barcode. */
  private void assignToTickets(
      EventMetadata event, String reference, List<BarcodeRequest> requests, List<Entry> entries) {
    OrderView order =
        requests.isEmpty()
            ? null
            : event.shard().read(view -> view.order(event.number(), reference));
    if (order == null) {
      return;
    }
    IssuedFacts facts = issued.factsOf(event.shard(), order);
    TicketHistory history = order.annotations().tickets();
    // A transferred or resold ticket keeps its barcode, which is void with it.
    List<TicketPlace> tickets =
        Stream.concat(
                facts.ticketsOr(order.lines()).stream().map(IssuedTicket::place),
                history.changes().stream()
                    .filter(change ->
                        change.action() == TicketAction.TRANSFER
                            || change.action() == TicketAction.RESELL)
                    .map(TicketChange::place))
            .filter(ticket ->
                ticket.event() == event.number() && !history.isTransferOrdinal(ticket.ordinal()))
            .toList();
    List<Entry> unclaimedEntries =
        entries.stream()
            .filter(entry -> tickets.stream().anyMatch(entry::isForTicket))
            .collect(Collectors.toCollection(ArrayList::new));
    List<BarcodeRequest> newRequests = new ArrayList<>();
    for (BarcodeRequest request : requests) {
      String hash = hash(request.barcode);
      Optional<Entry> match =
          unclaimedEntries.stream()
              .filter(entry -> entry.hash.equals(hash) && entry.object == request.object)
              .findFirst();
      match.ifPresentOrElse(unclaimedEntries::remove, () -> newRequests.add(request));
    }
    for (BarcodeRequest request : newRequests) {
      String hash = hash(request.barcode);
      List<TicketPlace> candidates =
          tickets.stream().filter(ticket -> ticket.object() == request.object).toList();
      // The old system has issued a new barcode if every ticket has one that the list lacks.
      candidates.stream()
          .filter(ticket -> entries.stream().noneMatch(entry -> entry.isForTicket(ticket)))
          .findFirst()
          .or(() ->
              candidates.stream()
                  .filter(ticket ->
                      unclaimedEntries.stream().anyMatch(entry -> entry.isForTicket(ticket)))
                  .findFirst())
          .ifPresent(ticket -> {
            unclaimedEntries.removeIf(entry -> entry.isForTicket(ticket));
            entries.removeIf(entry ->
                entry.isForTicket(ticket)
                    || (entry.hash.equals(hash) && tickets.stream().noneMatch(entry::isForTicket)));
            entries.add(new Entry(hash, ticket.object(), ticket.ordinal()));
          });
    }
  }
}
