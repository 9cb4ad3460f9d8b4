package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import com.google.protobuf.UnsafeByteOperations;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.core.codec.wire.CategoryMessage;
import io.seatkeeper.core.codec.wire.DecorationMessage;
import io.seatkeeper.core.codec.wire.OutlineMessage;
import io.seatkeeper.core.codec.wire.SectionMessage;
import io.seatkeeper.core.codec.wire.VenueMessage;
import io.seatkeeper.core.codec.wire.ZoneMessage;
import java.util.function.Predicate;
import org.agrona.collections.IntArrayList;

/** Converts venues to protobuf messages. */
final class VenueWriter {
  /** The bit of an object's kind byte that says it is accessible. */
  static final int ACCESSIBLE = 0x80;

  private VenueWriter() {}

  static VenueMessage write(Venue venue) {
    VenueMessage.Builder message = VenueMessage.newBuilder().setName(validText(venue.name()));
    for (Category category : venue.categories()) {
      message.addCategories(
          CategoryMessage.newBuilder()
              .setKey(validText(category.key()))
              .setLabel(validText(category.label()))
              .setColor(validText(category.color()))
              .setAccessible(category.accessible()));
    }
    for (Zone zone : venue.zones()) {
      message.addZones(
          ZoneMessage.newBuilder().setKey(validText(zone.key())).setLabel(validText(zone.label())));
    }
    for (Section section : venue.sections()) {
      message.addSections(
          SectionMessage.newBuilder()
              .setLabel(validText(section.label()))
              .setZone(validText(section.zone()))
              .setEntrance(validText(section.entrance()))
              .setDisplayedLabel(validText(section.displayedLabel())));
    }
    for (Decoration decoration : venue.decorations()) {
      message.addDecorations(writeDecoration(decoration));
    }
    writeObjects(venue, message);
    if (venue.hasDisplayedLabels()) {
      writeDisplayedLabels(venue, message);
    }
    encodeFlagGaps(venue, VenueObject::companion).forEach(message::addCompanionGaps);
    encodeFlagGaps(venue, VenueObject::restrictedView).forEach(message::addRestrictedViewGaps);
    writeRuns(venue, message);
    writeSpots(venue, message);
    writeOutlines(venue, message);
    return message.build();
  }

  private static DecorationMessage writeDecoration(Decoration decoration) {
    DecorationMessage.Builder message =
        DecorationMessage.newBuilder()
            .setText(validText(decoration.text()))
            .setX(decoration.x())
            .setY(decoration.y())
            .setWidth(decoration.width())
            .setHeight(decoration.height())
            .setColor(validText(decoration.color()));
    int x = decoration.x();
    int y = decoration.y();
    for (Outline.Point corner : decoration.corners()) {
      message.addCornerX(corner.x() - x).addCornerY(corner.y() - y);
      x = corner.x();
      y = corner.y();
    }
    return message.build();
  }

  private static void writeObjects(Venue venue, VenueMessage.Builder message) {
    byte[] kinds = new byte[venue.objectCount()];
    String label = "";
    int x = 0;
    int y = 0;
    int distance = 0;
    for (int index = 0; index < kinds.length; index++) {
      VenueObject object = venue.object(index);
      int prefixLength = commonPrefixLength(label, validText(object.label()));
      label = object.label();
      message.addLabelShared(prefixLength).addLabelRest(label.substring(prefixLength));
      kinds[index] = (byte) (object.kind().number() | (object.accessible() ? ACCESSIBLE : 0));
      message
          .addCategoriesOfObjects(object.category())
          .addSectionsOfObjects(object.section())
          .addX(object.x() - x)
          .addY(object.y() - y)
          .addDistances(object.distance() - distance)
          .addCapacities(object.capacity());
      x = object.x();
      y = object.y();
      distance = object.distance();
    }
    message.setKinds(UnsafeByteOperations.unsafeWrap(kinds));
  }

  private static void writeDisplayedLabels(Venue venue, VenueMessage.Builder message) {
    String label = "";
    for (int index = 0; index < venue.objectCount(); index++) {
      String displayedLabel = validText(venue.object(index).displayedLabel());
      int prefixLength = commonPrefixLength(label, displayedLabel);
      label = displayedLabel;
      message.addDisplayedShared(prefixLength).addDisplayedRest(label.substring(prefixLength));
    }
  }

  /** Returns the number of unflagged objects before each flagged one. */
  private static IntArrayList encodeFlagGaps(Venue venue, Predicate<VenueObject> mark) {
    IntArrayList gaps = new IntArrayList();
    int next = 0;
    for (int index = 0; index < venue.objectCount(); index++) {
      if (mark.test(venue.object(index))) {
        gaps.addInt(index - next);
        next = index + 1;
      }
    }
    return gaps;
  }

  /** The length of the common prefix, which never splits a surrogate pair. */
  private static int commonPrefixLength(String before, String label) {
    int limit = Math.min(before.length(), label.length());
    int length = 0;
    while (length < limit && before.charAt(length) == label.charAt(length)) {
      length++;
    }
    return length > 0 && Character.isHighSurrogate(label.charAt(length - 1)) ? length - 1 : length;
  }

  private static void writeRuns(Venue venue, VenueMessage.Builder message) {
    int end = 0;
    for (int run = 0; run < venue.runCount(); run++) {
      message
          .addRunGaps(venue.runStart(run) - end)
          .addRunLengths(venue.runEnd(run) - venue.runStart(run));
      end = venue.runEnd(run);
    }
  }

  private static void writeSpots(Venue venue, VenueMessage.Builder message) {
    int before = -1;
    for (int spot = 0; venue.hasInheritedIndexes() && spot < venue.spotCount(); spot++) {
      message.addSpotSteps(venue.objectAt(spot) - before - 1);
      before = venue.objectAt(spot);
    }
  }

  private static void writeOutlines(Venue venue, VenueMessage.Builder message) {
    for (Outline outline : venue.outlines()) {
      OutlineMessage.Builder part = OutlineMessage.newBuilder().setObject(outline.object());
      int x = venue.object(outline.object()).x();
      int y = venue.object(outline.object()).y();
      for (Outline.Point point : outline.points()) {
        part.addX(point.x() - x).addY(point.y() - y);
        x = point.x();
        y = point.y();
      }
      message.addOutlines(part);
    }
  }
}
