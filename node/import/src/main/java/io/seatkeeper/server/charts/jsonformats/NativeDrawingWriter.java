package io.seatkeeper.server.charts.jsonformats;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.IndexPreservingVenueRevision;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.server.charts.drawing.Drawing.Position;
import io.seatkeeper.server.charts.drawing.VenueFloors;
import io.seatkeeper.server.charts.drawing.VenueFloors.VenueFloor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes an imported venue in Seatkeeper's own format, so that people can correct it. Reading the
 * result gives the same venue.
 *
 * <p>All floors keep their positions on the venue's single map, and the venue's units.
 */
public final class NativeDrawingWriter {
  /** The labels by which the seat map recognises a stage. */
  private static final Pattern STAGE =
      Pattern.compile("stage|bühne|scène|escenario|podium|screen", Pattern.CASE_INSENSITIVE);

  private final Venue venue;
  private final DrawingFieldWriter json;
  private final VenueFloors venueFloors;
  private int decoration;

  private NativeDrawingWriter(Venue venue, JsonGenerator json) {
    this.venue = venue;
    this.json = new DrawingFieldWriter(json);
    this.venueFloors = new VenueFloors(venue);
  }

  /** The drawing, in UTF-8. */
  public static byte[] write(Venue importedVenue) {
    Venue venue = IndexPreservingVenueRevision.inChartOrder(importedVenue);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(1024 + 40 * venue.objectCount());
    try (JsonGenerator json = new JsonFactory().createGenerator(bytes)) {
      new NativeDrawingWriter(venue, json).write();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private void write() throws IOException {
    json.object(() -> {
      json.number(NativeDrawingReader.VERSION_FIELD, NativeDrawingReader.VERSION);
      json.requiredText("name", venue.name());
      json.list("categories", this::categories);
      if (!venue.zones().isEmpty()) {
        json.list("zones", this::zones);
      }
      json.list("floors", this::floors);
    });
  }

  private void categories() throws IOException {
    for (Category category : venue.categories()) {
      json.object(() -> {
        json.requiredText("key", category.key());
        json.requiredText("name", category.label());
        json.text("color", category.color());
        json.flag("wheelchair", category.accessible());
      });
    }
  }

  private void zones() throws IOException {
    for (Zone zone : venue.zones()) {
      json.object(() -> {
        json.requiredText("key", zone.key());
        json.text("name", zone.label());
        Position focus = venueFloors.focusOfZone(zone.key());
        if (focus != null) {
          json.object("focus", () -> json.writePosition(focus));
        }
      });
    }
  }

  private void floors() throws IOException {
    DrawingObjectWriter things = new DrawingObjectWriter(venue, json);
    List<VenueFloor> floors = venueFloors.floors();
    for (int number = 0; number < floors.size(); number++) {
      VenueFloor floor = floors.get(number);
      boolean last = number == floors.size() - 1;
      int end = last ? venue.objectCount() : floors.get(number + 1).start();
      int lower = last ? Integer.MAX_VALUE : floors.get(number + 1).upper();
      json.object(() -> {
        Position focus = floor.focus();
        if (focus != null) {
          json.object("focus", () -> json.writePosition(focus));
        }
        json.list(
            "things",
            () -> {
              scenery(lower);
              things.write(floor.start(), end);
            });
      });
    }
  }

  /** Writes the decorations down to a height, in their order. */
  private void scenery(int lower) throws IOException {
    while (decoration < venue.decorations().size()) {
      Decoration next = venue.decorations().get(decoration);
      if (next.y() + next.height() / 2 >= lower) {
        return;
      }
      decoration++;
      json.object(() -> scenery(next));
    }
  }

  private void scenery(Decoration decoration) throws IOException {
    Position at =
        new Position(
            (2L * decoration.x() + decoration.width()) / 20.0,
            (2L * decoration.y() + decoration.height()) / 20.0);
    if (decoration.width() == 0 && !decoration.text().isEmpty()) {
      json.requiredText("type", "text");
      json.writePosition(at);
      json.text("text", decoration.text());
      if (decoration.height() > 0) {
        json.number("size", decoration.height() / 10.0 * DrawingObjectReader.LETTER_PART);
      }
    } else {
      json.requiredText("type", "shape");
      json.requiredText("kind", STAGE.matcher(decoration.text()).find() ? "stage" : "other");
      json.writePosition(at);
      json.text("text", decoration.text());
      json.outline(corners(decoration), at);
    }
    json.text("color", decoration.color());
  }

  private static List<Outline.Point> corners(Decoration decoration) {
    int right = decoration.x() + decoration.width();
    int lower = decoration.y() + decoration.height();
    return decoration.corners().isEmpty()
        ? List.of(
            new Outline.Point(decoration.x(), decoration.y()),
            new Outline.Point(right, decoration.y()),
            new Outline.Point(right, lower),
            new Outline.Point(decoration.x(), lower))
        : decoration.corners();
  }
}
