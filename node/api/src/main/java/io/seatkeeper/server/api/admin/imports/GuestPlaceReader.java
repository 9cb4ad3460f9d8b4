package io.seatkeeper.server.api.admin.imports;

import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.BARCODE;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.COMPANIONS;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.COUNT;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.FIRST_SEAT;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.LAST_SEAT;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.ROW;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.SEAT;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.SECTION;
import static io.seatkeeper.server.api.admin.imports.ImportColumnKind.TYPE;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.shop.tickets.ImportedBarcodeStore;
import io.seatkeeper.server.cells.CorruptedCellDetector;
import io.seatkeeper.server.cells.ExampleCollector;
import io.seatkeeper.server.cells.SeatRangeCell;
import io.seatkeeper.server.cells.SheetRow;
import io.seatkeeper.server.charts.ImportError;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the seats, standing places and old barcodes in the rows of a guest list. */
final class GuestPlaceReader {
  private static final Pattern BETWEEN_BARCODES = Pattern.compile(" *[,;|\\n] *");
  private static final int MIN_BARCODE_LENGTH = 4;

  private final UploadedSpreadsheetRows list;
  private final ListImportReport report;
  private final boolean keepsBarcodes;
  private final Venue venue;
  private final Prices prices;
  private final SeatNameResolver resolver;
  private final Map<Integer, Integer> firstLines = new HashMap<>();
  private final Map<String, GuestParty> barcodeOwners = new HashMap<>();
  private final Set<String> unknownTypes = new LinkedHashSet<>();
  private final long maxPeople;
  private long people;

  GuestPlaceReader(
      UploadedSpreadsheetRows list,
      EventMetadata event,
      boolean keepsBarcodes,
      ListImportReport report) {
    this.list = list;
    this.keepsBarcodes = keepsBarcodes;
    this.report = report;
    this.venue = event.venue();
    this.prices = PromoCodeStore.pricesOf(event);
    this.maxPeople = Math.min(2 * venue.totalCapacity() + 10_000, Limits.ORDERS);
    this.resolver =
        new SeatNameResolver(event, 4L * (venue.objectCount() + list.lines().size()) + 10_000);
  }

  boolean namesPlace(SheetRow row) {
    return Stream.of(SECTION, ROW, SEAT, FIRST_SEAT)
        .anyMatch(column -> !list.cell(row, column).isEmpty());
  }

  boolean namesKnownPlace(SheetRow row) {
    return !findObjects(row).isEmpty();
  }

  private String seatText(SheetRow row) {
    String first = list.cell(row, FIRST_SEAT);
    String last = list.cell(row, LAST_SEAT);
    if (first.isEmpty() || !list.cell(row, SEAT).isEmpty()) {
      String seat = list.cell(row, SEAT);
      return last.isEmpty()
              || last.equals(seat)
              || !first.isEmpty()
              || !SeatRangeCell.isNumber(seat)
          ? seat
          : seat + "-" + last;
    }
    return last.isEmpty() || last.equals(first) ? first : first + "-" + last;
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
    String named =
        ((list.cell(row, SECTION) + " " + list.cell(row, ROW)).strip() + " " + seats).strip();
    String spoiled = CorruptedCellDetector.describeCorruption(seats, "seat", true);
    List<Integer> objects = spoiled != null ? List.of() : findObjects(row);
    if (objects.isEmpty()) {
      String unknown =
          named.isEmpty()
              ? "This row has no seat. Enter a seat or a standing area."
              : "This matches no seat in the venue, or more than one. Enter section, row and seat"
                  + " as in the seating chart, such as "
                  + venue.objectAtSpot(0).label()
                  + ".";
      addError(row, named, ImportError.Code.PLACE_UNKNOWN, spoiled == null ? unknown : spoiled);
      return;
    }
    Integer count = readQuantity(row);
    boolean isArea = objects.size() == 1 && venue.areaOf(objects.getFirst()) >= 0;
    boolean areSeats =
        objects.stream().allMatch(object -> venue.object(object).kind() == ObjectKind.SEAT);
    if (areSeats
        && count != null
        && (count > objects.size() || (count < objects.size() && list.hasColumn(LAST_SEAT)))) {
      addError(
          row,
          named,
          ImportError.Code.UNCLEAR,
          "This row is for %d people but has seats for %d. List each seat."
              .formatted(count, objects.size()));
    }
    int each = isArea && count != null ? count : 1;
    people += (long) each * objects.size();
    if (people > maxPeople) {
      throw SeatNameResolver.tooManySeats(row);
    }
    Iterator<String> barcodes = readBarcodes(row, party, each * objects.size()).iterator();
    for (int object : objects) {
      List<String> its =
          Stream.generate(barcodes::next).limit(barcodes.hasNext() ? each : 0).toList();
      Integer first =
          venue.areaOf(object) >= 0 ? null : firstLines.putIfAbsent(object, row.number());
      if (first == null) {
        party
            .places()
            .add(new GuestParty.Place(row.number(), object, each, ticketType(row, object), its));
      } else {
        addError(
            row,
            venue.object(object).label(),
            ImportError.Code.DUPLICATE_LABEL,
            "Line " + first + " has the same seat.");
      }
    }
  }

  /** The number of people, with companions; null if the row does not say. */
  private @Nullable Integer readQuantity(SheetRow row) {
    Integer count = list.parseCount(row, COUNT, Limits.OBJECTS_PER_TOKEN, report);
    String cell = list.cell(row, COMPANIONS);
    if (cell.isEmpty() || RowStatus.isNo(cell)) {
      return count;
    }
    Integer more =
        RowStatus.isYes(cell)
            ? Integer.valueOf(1)
            : list.parseCount(row, COMPANIONS, Limits.OBJECTS_PER_TOKEN, report);
    return Objects.requireNonNullElse(count, 1) + Objects.requireNonNullElse(more, 0);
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

  private String ticketType(SheetRow row, int object) {
    String category = venue.categories().get(venue.object(object).category()).key();
    List<Prices.TicketType> offered =
        prices.ticketTypes().stream()
            .filter(type -> prices.price(category, type.key()) != null)
            .toList();
    String given = list.cell(row, TYPE);
    for (Prices.TicketType type : offered) {
      if (type.key().equalsIgnoreCase(given) || type.name().equalsIgnoreCase(given)) {
        return type.key();
      }
    }
    if (offered.isEmpty() && !prices.isFree()) {
      addError(
          row,
          venue.object(object).label(),
          ImportError.Code.NO_PRICE,
          "This seat's category has no price yet. Set one first; it will not be charged.");
    } else if (!given.isEmpty() && !prices.isFree()) {
      unknownTypes.add(given);
    }
    return offered.isEmpty() ? "" : offered.getFirst().key();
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
