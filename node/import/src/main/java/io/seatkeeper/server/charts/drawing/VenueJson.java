package io.seatkeeper.server.charts.drawing;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Writes a venue for the seat map: one columnar JSON document, in drawing order. An object's index
 * in it is its {@link Venue#spotOf spot}; removed objects have none.
 *
 * <p>{@code name}, {@code categories}, {@code zones}, {@code sections} and {@code decorations} are
 * lists of objects with the fields of the records. {@code labels}, {@code x}, {@code y}, {@code
 * category}, {@code section} and {@code distance} have one entry per object: strings, tenths of a
 * drawing unit, indexes, and tenths of a drawing unit to the focal point. {@code displayedLabels}
 * maps an object's index to the label that buyers see, where that differs. {@code flags} is base64
 * with one byte per object: the kind's number in the low two bits, 0x04 for accessible, 0x08 for a
 * companion seat, 0x10 for a restricted view. {@code capacities} maps the index of an object for
 * more than one person to its capacity. {@code runs} is a flat list of start index and exclusive
 * end index. A decoration that is not a rectangle also has an {@code outline}. {@code rowEnds}
 * gives, for each run, the position of the dash after the row in its labels. {@code outlines} maps
 * an object's index to its polygon, a flat list of x and y.
 */
public final class VenueJson {
  private static final int ACCESSIBLE = 0x04;
  private static final int COMPANION = 0x08;
  private static final int RESTRICTED_VIEW = 0x10;

  private VenueJson() {}

  public static byte[] write(Venue venue) {
    return write(venue, 0);
  }

  /**
   * The document with the number of the chart's version.
   *
   * @param version 0 to leave it out
   */
  public static byte[] write(Venue venue, int version) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(64 + 40 * venue.spotCount());
    try (JsonGenerator json = new JsonFactory().createGenerator(bytes)) {
      json.writeStartObject();
      json.writeStringField("name", venue.name());
      if (version > 0) {
        json.writeNumberField("version", version);
      }
      writeGroups(json, venue);
      writeDecorations(json, venue);
      writeObjects(json, venue);
      writeRuns(json, venue);
      writeOutlines(json, venue);
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void writeGroups(JsonGenerator json, Venue venue) throws IOException {
    json.writeArrayFieldStart("categories");
    for (Category category : venue.categories()) {
      json.writeStartObject();
      json.writeStringField("key", category.key());
      json.writeStringField("label", category.label());
      json.writeStringField("color", category.color());
      json.writeBooleanField("accessible", category.accessible());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("zones");
    for (Zone zone : venue.zones()) {
      json.writeStartObject();
      json.writeStringField("key", zone.key());
      json.writeStringField("label", zone.label());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("sections");
    for (Section section : venue.sections()) {
      json.writeStartObject();
      json.writeStringField("label", section.label());
      json.writeStringField("zone", section.zone());
      json.writeStringField("entrance", section.entrance());
      if (!section.displayedLabel().isEmpty()) {
        json.writeStringField("displayedLabel", section.displayedLabel());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeDecorations(JsonGenerator json, Venue venue) throws IOException {
    json.writeArrayFieldStart("decorations");
    for (Decoration decoration : venue.decorations()) {
      json.writeStartObject();
      json.writeStringField("text", decoration.text());
      json.writeNumberField("x", decoration.x());
      json.writeNumberField("y", decoration.y());
      json.writeNumberField("width", decoration.width());
      json.writeNumberField("height", decoration.height());
      json.writeStringField("color", decoration.color());
      if (!decoration.corners().isEmpty()) {
        writePoints(json, "outline", decoration.corners());
      }
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeObjects(JsonGenerator json, Venue venue) throws IOException {
    json.writeArrayFieldStart("labels");
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      json.writeString(venue.objectAtSpot(spot).label());
    }
    json.writeEndArray();
    json.writeObjectFieldStart("displayedLabels");
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      String displayedLabel = venue.objectAtSpot(spot).displayedLabel();
      if (!displayedLabel.isEmpty()) {
        json.writeStringField(Integer.toString(spot), displayedLabel);
      }
    }
    json.writeEndObject();
    writeColumn(json, venue, "x", VenueObject::x);
    writeColumn(json, venue, "y", VenueObject::y);
    writeColumn(json, venue, "category", VenueObject::category);
    writeColumn(json, venue, "section", VenueObject::section);
    writeColumn(json, venue, "distance", VenueObject::distance);
    byte[] flags = new byte[venue.spotCount()];
    for (int spot = 0; spot < flags.length; spot++) {
      VenueObject venueObject = venue.objectAtSpot(spot);
      int accessibleFlag = venueObject.accessible() ? ACCESSIBLE : 0;
      int companion = venueObject.companion() ? COMPANION : 0;
      int viewFlag = venueObject.restrictedView() ? RESTRICTED_VIEW : 0;
      flags[spot] = (byte) (venueObject.kind().number() | accessibleFlag | companion | viewFlag);
    }
    json.writeBinaryField("flags", flags);
    json.writeObjectFieldStart("capacities");
    for (int spot = 0; spot < venue.spotCount(); spot++) {
      VenueObject venueObject = venue.objectAtSpot(spot);
      if (venueObject.kind() == ObjectKind.AREA || venueObject.capacity() > 1) {
        json.writeNumberField(Integer.toString(spot), venueObject.capacity());
      }
    }
    json.writeEndObject();
  }

  private static void writeColumn(
      JsonGenerator json, Venue venue, String name, ToIntFunction<VenueObject> value)
      throws IOException {
    IntStream spots = IntStream.range(0, venue.spotCount());
    writeNumbers(json, name, spots.mapToObj(venue::objectAtSpot).mapToInt(value));
  }

  private static void writeRuns(JsonGenerator json, Venue venue) throws IOException {
    writeNumbers(
        json,
        "runs",
        IntStream.range(0, venue.runCount())
            .flatMap(run -> IntStream.of(venue.runStart(run), venue.runEnd(run))));
    SeatLabelRowSplitter names = new SeatLabelRowSplitter(venue);
    writeNumbers(json, "rowEnds", IntStream.range(0, venue.runCount()).map(names::rowNameEnd));
  }

  private static void writeOutlines(JsonGenerator json, Venue venue) throws IOException {
    json.writeObjectFieldStart("outlines");
    for (Outline outline : venue.outlines()) {
      writePoints(json, Integer.toString(venue.spotOf(outline.object())), outline.points());
    }
    json.writeEndObject();
  }

  private static void writePoints(JsonGenerator json, String name, List<Outline.Point> corners)
      throws IOException {
    writeNumbers(
        json, name, corners.stream().flatMapToInt(corner -> IntStream.of(corner.x(), corner.y())));
  }

  private static void writeNumbers(JsonGenerator json, String name, IntStream numbers)
      throws IOException {
    int[] array = numbers.toArray();
    json.writeFieldName(name);
    json.writeArray(array, 0, array.length);
  }
}
