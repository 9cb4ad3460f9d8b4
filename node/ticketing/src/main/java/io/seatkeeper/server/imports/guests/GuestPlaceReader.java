package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.BARCODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.COUNT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.ROW;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SEAT;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.SECTION;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.TYPE;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.imports.codes.MemberCodeReader;
import io.seatkeeper.server.imports.columns.ImportColumnKind;
import io.seatkeeper.server.imports.columns.ListCells;
import io.seatkeeper.server.imports.columns.ListImportReport;
import io.seatkeeper.server.imports.columns.QuantityColumns;
import io.seatkeeper.server.imports.columns.QuantityColumns.Share;
import io.seatkeeper.server.imports.columns.UploadedSpreadsheetRows;
import io.seatkeeper.server.question.SeatListImportQuestion;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.CorruptedCellDetector;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatRangeCell;
import io.seatkeeper.server.sheets.values.SheetRow;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.checkin.ImportedBarcodeStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the seats, standing places and old barcodes in the rows of a guest list. */
final class GuestPlaceReader {
  private static final Pattern BETWEEN_BARCODES = Pattern.compile(" *[,;|\\n] *");
  private static final int MIN_BARCODE_LENGTH = 4;

  private final ListCells list;
  private final QuantityColumns quantities;
  private final ListImportReport report;
  private final boolean keepsBarcodes;
  private final Venue venue;
  private final Prices prices;
  private final SeatNameResolver resolver;
  private final Map<Integer, Integer> firstLines = new HashMap<>();
  private final Map<String, GuestParty> barcodeOwners = new HashMap<>();
  private final Set<String> unknownTypes = new LinkedHashSet<>();
  private final Map<String, Optional<Prices.TicketType>> typesOfHeadings = new HashMap<>();
  private final UploadedSpreadsheetRows upload;
  private final IntConsumer onPlaces;
  private final GuestSeatChooser chooser;

  /** In a list that names some seats, a row without one is a mistake. */
  private final boolean choosesSeats;

  private final boolean namesNoPlaces;
  private final List<UnseatedRow> unseated = new ArrayList<>();
  private final long maxPeople;
  private long people;

  /**
   * @param scope its table, row or section; empty for the whole venue
   */
  private record UnseatedRow(SheetRow row, GuestParty party, String scope, int quantity) {}

  GuestPlaceReader(
      UploadedSpreadsheetRows upload,
      EventMetadata event,
      GuestListReader.Options options,
      ListImportReport report) {
    this.upload = upload;
    this.quantities = upload.quantities;
    this.list = upload.cells;
    this.keepsBarcodes = options.keepsBarcodes();
    this.onPlaces = options.onPlaces();
    this.report = report;
    this.venue = event.venue();
    this.prices = PromoCodeStore.pricesOf(event);
    this.maxPeople = Math.min(2 * venue.totalCapacity() + 10_000, Limits.ORDERS);
    this.resolver =
        new SeatNameResolver(event, 4L * (venue.objectCount() + list.lines().size()) + 10_000);
    this.chooser = new GuestSeatChooser(event, prices);
    this.choosesSeats =
        upload.asks && list.lines().stream().allMatch(row -> seatText(row).isEmpty());
    this.namesNoPlaces = list.lines().stream().noneMatch(this::namesPlace);
  }

  boolean namesPlace(SheetRow row) {
    return Stream.of(SECTION, ROW, SEAT, FIRST_SEAT)
        .anyMatch(column -> !list.cell(row, column).isEmpty());
  }

  boolean namesKnownPlace(SheetRow row) {
    return !findObjects(row).isEmpty();
  }

  private String seatText(SheetRow row) {
    return seatText(kind -> list.cell(row, kind), quantities.sum(row));
  }

  /**
   * A row's seats as one text, whether it has them in one cell or as a block.
   *
   * @param count the size of a block that has no last seat
   */
  static String seatText(Function<ImportColumnKind, String> cells, long count) {
    String first = cells.apply(FIRST_SEAT);
    String last = cells.apply(LAST_SEAT);
    String seat = cells.apply(SEAT);
    if (first.isEmpty() || !seat.isEmpty()) {
      return last.isEmpty()
              || last.equals(seat)
              || !first.isEmpty()
              || !SeatRangeCell.isNumber(seat)
          ? seat
          : seat + "-" + last;
    }
    if (last.isEmpty() && count > 1 && ListCells.parseWhole(first) >= 0) {
      last = Long.toString(ListCells.parseWhole(first) + count - 1);
    }
    return last.isEmpty() || last.equals(first) ? first : first + "-" + last;
  }

  boolean hasNoTickets(SheetRow row) {
    String companions = list.cell(row, COMPANIONS);
    return quantities.isConfirmed()
        && quantities.sum(row) == 0
        && (companions.isEmpty() || CellWords.isNo(companions));
  }

  private List<Integer> findObjects(SheetRow row) {
    return resolver.find(
        String.join(" ", list.cells(row, SECTION).stream().distinct().toList()),
        list.cell(row, ROW),
        seatText(row),
        row);
  }

  /** Adds a row's places to its party, or reports why it has none. */
  void addPlaces(SheetRow row, GuestParty party) {
    String seats = seatText(row);
    String placeName =
        ((list.cell(row, SECTION) + " " + list.cell(row, ROW)).strip() + " " + seats).strip();
    String damage = CorruptedCellDetector.describeCorruption(seats, "seat", true);
    List<Integer> objects = damage != null ? List.of() : findObjects(row);
    if (objects.isEmpty()
        && choosesSeats
        && placeName.isEmpty() == namesNoPlaces
        && chooser.hasSeatsIn(placeName)) {
      upload.requireConfirmedColumns(
          SeatListImportQuestion.Code.NO_SEATS,
          "The list names no seats, so each party would get the first free ones.");
      int quantity = readShares(row).stream().mapToInt(Share::quantity).sum();
      unseated.add(new UnseatedRow(row, party, placeName, Math.max(1, quantity)));
      return;
    }
    if (objects.isEmpty()) {
      String fault =
          placeName.isEmpty()
              ? "This row has no seat. Enter a seat or a standing area."
              : "This matches no seat in the venue, or more than one. Enter section, row and seat"
                  + " as in the seating chart, such as "
                  + venue.objectAtSpot(0).label()
                  + ".";
      addError(row, placeName, ImportError.Code.PLACE_UNKNOWN, damage == null ? fault : damage);
      return;
    }
    addObjects(row, party, placeName, objects);
  }

  /** Seats the rows that name no seat. All parties first keep what earlier imports gave them. */
  void chooseMissingSeats(ImportedOrders importedOrders) {
    List<List<Integer>> keptSeats =
        unseated.stream()
            .map(row -> chooser.keep(row.scope, row.quantity, importedOrders.objectsOf(row.party)))
            .toList();
    ExampleCollector choices = new ExampleCollector();
    for (int i = 0; i < unseated.size(); i++) {
      UnseatedRow row = unseated.get(i);
      List<Integer> seats = new ArrayList<>(keptSeats.get(i));
      seats.addAll(chooser.choose(row.scope, row.quantity - seats.size()));
      if (seats.size() < row.quantity) {
        addError(
            row.row,
            row.scope,
            ImportError.Code.PLACE_TAKEN,
            "Too few seats are free and have a price. Enter another table, row or section.");
        continue;
      }
      addObjects(row.row, row.party, row.scope, seats);
      choices.add(
          () -> "line " + row.row.number() + " (" + venue.object(seats.getFirst()).label() + ")");
    }
    choices.report(report::addNote, "These rows name no seat, and got seats beginning with");
  }

  private void addObjects(SheetRow row, GuestParty party, String placeName, List<Integer> objects) {
    List<Share> shares = readShares(row);
    Integer count =
        shares.isEmpty() ? null : Integer.valueOf(shares.stream().mapToInt(Share::quantity).sum());
    boolean isArea = objects.size() == 1 && venue.areaOf(objects.getFirst()) >= 0;
    boolean areSeats =
        objects.stream().allMatch(object -> venue.object(object).kind() == ObjectKind.SEAT);
    if (areSeats
        && count != null
        && (count > objects.size()
            || (count < objects.size() && (list.hasColumn(LAST_SEAT) || shares.size() > 1)))) {
      addError(
          row,
          placeName,
          ImportError.Code.UNCLEAR,
          "This row is for %d people but has seats for %d. List each seat."
              .formatted(count, objects.size()));
    }
    int perObject = isArea && count != null ? count : 1;
    people += (long) perObject * objects.size();
    if (people > maxPeople) {
      throw SeatNameResolver.tooManySeats(row);
    }
    onPlaces.accept(firstLines.size() + objects.size());
    Iterator<String> barcodes = readBarcodes(row, party, perObject * objects.size()).iterator();
    for (int i = 0; i < objects.size(); i++) {
      int object = objects.get(i);
      Integer first =
          venue.areaOf(object) >= 0 ? null : firstLines.putIfAbsent(object, row.number());
      if (first != null) {
        addError(
            row,
            venue.object(object).label(),
            ImportError.Code.DUPLICATE_LABEL,
            "Line " + first + " has the same seat.");
        continue;
      }
      for (Share share : isArea && count != null ? shares : List.of(shareOf(i, shares))) {
        List<String> codes =
            Stream.generate(barcodes::next)
                .limit(barcodes.hasNext() ? share.quantity() : 0)
                .toList();
        party.places().add(placeOf(row, object, share, codes));
      }
    }
  }

  /** The seats of a row go to its quantity columns in order. */
  private static Share shareOf(int seat, List<Share> shares) {
    int total = 0;
    for (Share share : shares) {
      total += share.quantity();
      if (seat < total) {
        return new Share(share.heading(), 1);
      }
    }
    return new Share(shares.isEmpty() ? "" : shares.getLast().heading(), 1);
  }

  /** The people of each quantity column, with companions; empty if the row does not say. */
  private List<Share> readShares(SheetRow row) {
    List<Share> shares = new ArrayList<>(quantities.read(row, Limits.OBJECTS_PER_TOKEN, report));
    String cell = list.cell(row, COMPANIONS);
    if (!cell.isEmpty() && !CellWords.isNo(cell)) {
      Integer count =
          CellWords.isYes(cell)
              ? Integer.valueOf(1)
              : list.parseCount(row, COMPANIONS, Limits.OBJECTS_PER_TOKEN, report);
      Share first = shares.isEmpty() ? new Share("", 1) : shares.removeFirst();
      shares.addFirst(
          new Share(first.heading(), first.quantity() + Objects.requireNonNullElse(count, 0)));
    }
    shares.removeIf(share -> share.quantity() == 0);
    return shares;
  }

  static List<String> splitBarcodes(String cell) {
    return BETWEEN_BARCODES.splitAsStream(cell).filter(code -> !code.isEmpty()).toList();
  }

  /** One barcode for each of a row's people, or none. A single one admits them all. */
  private List<String> readBarcodes(SheetRow row, GuestParty party, int tickets) {
    List<String> codes = keepsBarcodes ? splitBarcodes(list.cell(row, BARCODE)) : List.of();
    String fault =
        codes.size() > 1 && codes.size() != tickets
            ? "This row has %d barcodes for %d people.".formatted(codes.size(), tickets)
            : null;
    for (String code : codes) {
      GuestParty owner = barcodeOwners.computeIfAbsent(ImportedBarcodeStore.hash(code), _ -> party);
      if (MemberCodeReader.isScientificNotation(list.cell(row, BARCODE))) {
        fault =
            "The spreadsheet has shortened this number. Import the export without saving it in a"
                + " spreadsheet.";
      } else if (code.length() < MIN_BARCODE_LENGTH) {
        fault = "A barcode must have at least " + MIN_BARCODE_LENGTH + " characters.";
      } else if (!owner.key().equals(party.key())) {
        fault = "The order in line " + owner.line() + " has the same barcode.";
      }
    }
    if (fault != null) {
      addError(row, list.cell(row, BARCODE), ImportError.Code.BAD_VALUE, fault);
      return List.of();
    }
    return codes.size() == 1 ? Collections.nCopies(tickets, codes.getFirst()) : codes;
  }

  /** Finds the ticket type in the row, or in the heading of the share's quantity column. */
  private GuestParty.Place placeOf(SheetRow row, int object, Share share, List<String> barcodes) {
    String heading = share.heading();
    String category = venue.categories().get(venue.object(object).category()).key();
    List<Prices.TicketType> offeredTypes =
        prices.ticketTypes().stream()
            .filter(type -> prices.price(category, type.key()) != null)
            .toList();
    boolean isByColumn = list.indexesOf(COUNT).size() > 1 && quantities.isConfirmed();
    Prices.TicketType headingType =
        typesOfHeadings.computeIfAbsent(heading, this::typeOf).orElse(null);
    String cell = list.cell(row, TYPE);
    String typeName =
        headingType != null && (isByColumn || cell.isEmpty())
            ? headingType.name()
            : isByColumn && cell.isEmpty() ? heading : cell;
    Prices.TicketType type = new TicketTypeMatcher(offeredTypes).exact(typeName);
    if (type != null) {
      return new GuestParty.Place(
          row.number(), object, share.quantity(), type.key(), true, barcodes);
    }
    if (offeredTypes.isEmpty() && !prices.isFree()) {
      addError(
          row,
          venue.object(object).label(),
          ImportError.Code.NO_PRICE,
          "This seat's category has no price yet. Set one first; it will not be charged.");
    } else if (!typeName.isEmpty() && !prices.isFree()) {
      unknownTypes.add(typeName);
    }
    String first = offeredTypes.isEmpty() ? "" : offeredTypes.getFirst().key();
    return new GuestParty.Place(row.number(), object, share.quantity(), first, false, barcodes);
  }

  private Optional<Prices.TicketType> typeOf(String heading) {
    return Optional.ofNullable(
        quantities.isConfirmed()
            ? new TicketTypeMatcher(prices.ticketTypes()).named(heading)
            : null);
  }

  void noteUnknownTypes() {
    ExampleCollector types = new ExampleCollector();
    unknownTypes.forEach(type -> types.add(() -> ExampleCollector.truncate(type)));
    types.report(
        report::addNote,
        "The event does not offer these ticket types for those seats, so the first one offered was"
            + " used");
  }

  private void addError(SheetRow row, String label, ImportError.Code code, String message) {
    report.addError(row.number(), label, code, message);
  }
}
