package io.seatkeeper.server.events.reports;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.BACKGROUND;

import io.avaje.json.JsonWriter;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AllotmentView;
import io.seatkeeper.server.files.tables.CsvTable;
import io.seatkeeper.server.files.tables.TableExport;
import io.seatkeeper.server.files.tables.XlsxTable;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.route.Content;
import io.seatkeeper.server.state.events.EventArchive;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serves an event's report by status, category, section and channel. */
public record ReportEndpoint(EventArchive archive) {
  public List<Route> routes() {
    return List.of(
        Route.read("/v1/events/{event}/report", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .with(BACKGROUND)
            .returning(200, Content.schema("Report"))
            .handle(this::jsonReport),
        Route.read("/v1/events/{event}/report.csv", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Content.CSV)
            .handle(exchange -> downloadTable(exchange, new CsvTable())),
        Route.read("/v1/events/{event}/report.xlsx", EVENT, SECRET)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Content.XLSX)
            .handle(exchange -> downloadTable(exchange, new XlsxTable("Report", ZoneOffset.UTC))));
  }

  private ApiResponse jsonReport(Exchange exchange) {
    return ApiResponse.json(200, buildTables(exchange).toJson());
  }

  private ApiResponse downloadTable(Exchange exchange, TableExport table) {
    buildTables(exchange).writeTo(table);
    return table.toResponse("report-" + exchange.param("event"));
  }

  private Tables buildTables(Exchange exchange) {
    EventSnapshot copy =
        archive.read(
            exchange.param("event"), exchange.credential(), (event, _) -> new EventSnapshot(event));
    return new Tables(copy.venue, copy);
  }

  /** An event's state in arrays by object, taken under the shard's lock. */
  private static final class EventSnapshot {
    private final Venue venue;
    private final long version;
    private final List<String> statusNames = new ArrayList<>();
    private final int[] statuses;
    private final boolean[] forSale;
    private final boolean[] blocked;
    private final String[] channels;
    private final List<List<AllotmentView>> allotments = new ArrayList<>();

    EventSnapshot(EventView event) {
      venue = event.venue();
      int objects = venue.objectCount();
      version = event.version();
      for (int code = 0; code < event.statusCodeCount(); code++) {
        statusNames.add(event.statusName(code));
      }
      statuses = new int[objects];
      forSale = new boolean[objects];
      blocked = new boolean[objects];
      channels = new String[objects];
      for (int object = 0; object < objects; object++) {
        statuses[object] = event.statusCode(object);
        forSale[object] = event.forSale(object);
        blocked[object] = !event.blockReason(object).isEmpty();
        channels[object] = event.channel(object);
      }
      for (int area = 0; area < venue.areaCount(); area++) {
        allotments.add(event.allotments(venue.objectOfArea(area)));
      }
    }
  }

  /** One row of counts, in places: 1 for an object, and the capacity for an area. */
  private static final class Row {
    private int objects;
    private long people;
    private long free;
    private long held;
    private long booked;
    private long other;
    private long notForSale;
    private long blocked;

    void write(JsonWriter writer) {
      writer.beginObject();
      writeNumber(writer, "objects", objects);
      writeNumber(writer, "people", people);
      writeNumber(writer, "free", free);
      writeNumber(writer, "held", held);
      writeNumber(writer, "booked", booked);
      writeNumber(writer, "other", other);
      writeNumber(writer, "notForSale", notForSale);
      writeNumber(writer, "blocked", blocked);
      writer.endObject();
    }

    void write(TableExport table) {
      table.cell(objects).cell(people).cell(free).cell(held).cell(booked);
      table.cell(other).cell(notForSale).cell(blocked).endRow();
    }

    private static void writeNumber(JsonWriter writer, String name, long value) {
      writer.name(name);
      writer.value(value);
    }
  }

  /** The four tables, summed up outside the lock. */
  private static final class Tables {
    private final Venue venue;
    private final EventSnapshot copy;
    private final Map<String, Row> byStatus = new TreeMap<>();
    private final Map<String, Row> byCategory = new TreeMap<>();
    private final Map<String, Row> bySection = new TreeMap<>();
    private final Map<String, Row> byChannel = new TreeMap<>();

    Tables(Venue venue, EventSnapshot copy) {
      this.venue = venue;
      this.copy = copy;
      copy.statusNames.forEach(name -> rowFor(byStatus, name));
      for (int object = 0; object < venue.objectCount(); object++) {
        if (venue.object(object).kind() == ObjectKind.AREA) {
          addArea(object);
        } else if (venue.spotOf(object) >= 0) {
          addObject(object);
        }
      }
    }

    private void addObject(int object) {
      VenueObject venueObject = venue.object(object);
      int status = copy.statuses[object];
      for (Row row :
          List.of(
              rowFor(byStatus, copy.statusNames.get(status)),
              categoryRow(venueObject),
              sectionRow(venueObject),
              rowFor(byChannel, copy.channels[object]))) {
        row.objects++;
        row.people += venueObject.capacity();
        row.free += status == EventView.FREE ? 1 : 0;
        row.held += status == EventView.HELD ? 1 : 0;
        row.booked += status == EventView.BOOKED ? 1 : 0;
        row.other += status > EventView.BOOKED ? 1 : 0;
        countUnavailable(row, object, 1);
      }
    }

    private void addArea(int object) {
      VenueObject venueObject = venue.object(object);
      if (venueObject.isRemoved()) {
        return;
      }
      int heldCount = 0;
      int bookedCount = 0;
      for (AllotmentView part : copy.allotments.get(venue.areaOf(object))) {
        Row row = rowFor(byChannel, part.channel());
        row.objects++;
        row.people += part.capacity();
        addPlaces(row, part.capacity(), part.held(), part.booked());
        countUnavailable(row, object, part.capacity());
        heldCount += part.held();
        bookedCount += part.booked();
      }
      for (Row row : List.of(categoryRow(venueObject), sectionRow(venueObject))) {
        row.objects++;
        row.people += venueObject.capacity();
        addPlaces(row, venueObject.capacity(), heldCount, bookedCount);
        countUnavailable(row, object, venueObject.capacity());
      }
      addStatus(object, EventView.HELD, heldCount);
      addStatus(object, EventView.BOOKED, bookedCount);
      addStatus(object, EventView.FREE, venueObject.capacity() - heldCount - bookedCount);
    }

    /** An area is counted under each status that a part of it has, with that part. */
    private void addStatus(int object, int status, int places) {
      if (places > 0) {
        Row row = rowFor(byStatus, copy.statusNames.get(status));
        row.objects++;
        row.people += places;
        addPlaces(
            row,
            places,
            status == EventView.HELD ? places : 0,
            status == EventView.BOOKED ? places : 0);
        countUnavailable(row, object, places);
      }
    }

    private static void addPlaces(Row row, int places, int heldCount, int bookedCount) {
      row.held += heldCount;
      row.booked += bookedCount;
      row.free += places - heldCount - bookedCount;
    }

    private void countUnavailable(Row row, int object, int places) {
      row.notForSale += copy.forSale[object] ? 0 : places;
      row.blocked += copy.blocked[object] ? places : 0;
    }

    private Row categoryRow(VenueObject venueObject) {
      return rowFor(byCategory, venue.categories().get(venueObject.category()).key());
    }

    private Row sectionRow(VenueObject venueObject) {
      return rowFor(bySection, venue.sections().get(venueObject.section()).label());
    }

    private static Row rowFor(Map<String, Row> table, String key) {
      return table.computeIfAbsent(key, _ -> new Row());
    }

    byte[] toJson() {
      return Json.write(
          4096,
          writer -> {
            writer.beginObject();
            writer.name("version");
            writer.value(copy.version);
            writeTable(writer, "byStatus", byStatus);
            writeTable(writer, "byCategory", byCategory);
            writeTable(writer, "bySection", bySection);
            writeTable(writer, "byChannel", byChannel);
            writer.endObject();
          });
    }

    /** Writes the four tables as one, whose first column names the grouping. */
    void writeTo(TableExport table) {
      table.headerRow(
          "by",
          "key",
          "objects",
          "people",
          "free",
          "held",
          "booked",
          "other",
          "not for sale",
          "blocked");
      writeRows(table, "status", byStatus);
      writeRows(table, "category", byCategory);
      writeRows(table, "section", bySection);
      writeRows(table, "channel", byChannel);
    }

    private static void writeRows(TableExport table, String grouping, Map<String, Row> rows) {
      for (Map.Entry<String, Row> row : rows.entrySet()) {
        table.cell(grouping).cell(row.getKey());
        row.getValue().write(table);
      }
    }

    private static void writeTable(JsonWriter writer, String name, Map<String, Row> rows) {
      writer.name(name);
      writer.beginObject();
      for (Map.Entry<String, Row> row : rows.entrySet()) {
        writer.name(row.getKey());
        row.getValue().write(writer);
      }
      writer.endObject();
    }
  }
}
