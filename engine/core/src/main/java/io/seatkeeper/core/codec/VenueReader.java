package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import com.google.protobuf.ByteString;
import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.Decoration;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Outline;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.chart.Zone;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.CategoryMessage;
import io.seatkeeper.core.codec.wire.DecorationMessage;
import io.seatkeeper.core.codec.wire.OutlineMessage;
import io.seatkeeper.core.codec.wire.SectionMessage;
import io.seatkeeper.core.codec.wire.VenueMessage;
import io.seatkeeper.core.codec.wire.ZoneMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Converts protobuf messages to venues. */
final class VenueReader {
  private VenueReader() {}

  /**
   * Decodes a venue.
   *
   * @throws UnreadableException when columns do not fit together
   * @throws IllegalArgumentException when {@link VenueBuilder} rejects an object
   */
  static Venue read(VenueMessage message) {
    requireKnown(message);
    VenueBuilder venue = new VenueBuilder(message.getName());
    for (CategoryMessage part : message.getCategoriesList()) {
      requireKnown(part);
      venue.category(
          new Category(part.getKey(), part.getLabel(), part.getColor(), part.getAccessible()));
    }
    for (ZoneMessage part : message.getZonesList()) {
      requireKnown(part);
      venue.zone(new Zone(part.getKey(), part.getLabel()));
    }
    for (SectionMessage part : message.getSectionsList()) {
      requireKnown(part);
      venue.section(
          new Section(
              part.getLabel(), part.getZone(), part.getEntrance(), part.getDisplayedLabel()));
    }
    for (DecorationMessage part : message.getDecorationsList()) {
      requireKnown(part);
      venue.decoration(
          new Decoration(
              part.getText(),
              part.getX(),
              part.getY(),
              part.getWidth(),
              part.getHeight(),
              part.getColor(),
              decodeCorners(
                  part.getX(), part.getY(), part.getCornerXList(), part.getCornerYList())));
    }
    List<VenueObject> objects = Arrays.asList(readObjects(message));
    if (message.getSpotStepsCount() == 0) {
      addObjects(message, objects, venue);
    } else {
      addWithInheritedIndexes(message, objects, venue);
    }
    for (OutlineMessage part : message.getOutlinesList()) {
      venue.outline(readOutline(requireKnown(part), objects));
    }
    return venue.build();
  }

  private static VenueObject[] readObjects(VenueMessage message) {
    ByteString kinds = message.getKinds();
    int count = kinds.size();
    requireColumn("labels' beginnings", message.getLabelSharedCount(), count);
    requireColumn("labels", message.getLabelRestCount(), count);
    requireColumn("categories", message.getCategoriesOfObjectsCount(), count);
    requireColumn("sections", message.getSectionsOfObjectsCount(), count);
    requireColumn("x", message.getXCount(), count);
    requireColumn("y", message.getYCount(), count);
    requireColumn("distances", message.getDistancesCount(), count);
    requireColumn("capacities", message.getCapacitiesCount(), count);
    VenueObject[] objects = new VenueObject[count];
    String[] labels = decodeLabels(message.getLabelSharedList(), message.getLabelRestList());
    String[] displayedLabels = readDisplayedLabels(message, count);
    boolean[] companions = decodeFlags(message.getCompanionGapsList(), count, "companion's seat");
    boolean[] restrictedViews =
        decodeFlags(message.getRestrictedViewGapsList(), count, "place with a restricted view");
    int x = 0;
    int y = 0;
    int distance = 0;
    for (int index = 0; index < count; index++) {
      x += message.getX(index);
      y += message.getY(index);
      distance += message.getDistances(index);
      int kind = kinds.byteAt(index);
      objects[index] =
          new VenueObject(
              labels[index],
              ObjectKind.ofNumber(kind & ~VenueWriter.ACCESSIBLE & 0xFF),
              message.getCategoriesOfObjects(index),
              message.getSectionsOfObjects(index),
              x,
              y,
              distance,
              (kind & VenueWriter.ACCESSIBLE) != 0,
              message.getCapacities(index),
              displayedLabels[index],
              companions[index],
              restrictedViews[index]);
    }
    return objects;
  }

  private static String[] readDisplayedLabels(VenueMessage message, int count) {
    if (message.getDisplayedSharedCount() == 0 && message.getDisplayedRestCount() == 0) {
      String[] labels = new String[count];
      Arrays.fill(labels, "");
      return labels;
    }
    requireColumn("displayed labels' beginnings", message.getDisplayedSharedCount(), count);
    requireColumn("displayed labels", message.getDisplayedRestCount(), count);
    return decodeLabels(message.getDisplayedSharedList(), message.getDisplayedRestList());
  }

  /** Decodes one flag per object from the gaps between flagged objects. */
  private static boolean[] decodeFlags(List<Integer> gaps, int count, String subject) {
    boolean[] flags = new boolean[count];
    int next = 0;
    for (int gap : gaps) {
      if (gap < 0 || gap >= count - next) {
        throw new UnreadableException("a " + subject + " lies outside of the venue");
      }
      next += gap;
      flags[next++] = true;
    }
    return flags;
  }

  /** Decodes prefix-compressed labels. */
  private static String[] decodeLabels(List<Integer> prefixLengths, List<String> rest) {
    String[] labels = new String[rest.size()];
    String label = "";
    for (int index = 0; index < labels.length; index++) {
      int length = prefixLengths.get(index);
      if (length < 0 || length > label.length()) {
        throw new UnreadableException("a label that continues more than the label before it");
      }
      label = label.substring(0, length).concat(rest.get(index));
      labels[index] = label;
    }
    return labels;
  }

  private static void addObjects(
      VenueMessage message, List<VenueObject> objects, VenueBuilder venue) {
    requireColumn("run lengths", message.getRunLengthsCount(), message.getRunGapsCount());
    int count = 0;
    for (int run = 0; run < message.getRunGapsCount(); run++) {
      int gap = message.getRunGaps(run);
      int length = message.getRunLengths(run);
      if (gap < 0 || length < 1 || gap > objects.size() - count - length) {
        throw new UnreadableException("run " + run + " lies outside of the venue");
      }
      for (VenueObject object : objects.subList(count, count + gap)) {
        venue.object(object);
      }
      count += gap;
      venue.addRun(objects.subList(count, count + length));
      count += length;
    }
    for (VenueObject object : objects.subList(count, objects.size())) {
      venue.object(object);
    }
  }

  private static void addWithInheritedIndexes(
      VenueMessage message, List<VenueObject> objects, VenueBuilder venue) {
    for (VenueObject object : objects) {
      if (object.isRemoved()) {
        venue.addRemoved(object);
      } else {
        venue.object(object);
      }
    }
    int[] objectOfSpot = new int[message.getSpotStepsCount()];
    int next = 0;
    for (int spot = 0; spot < objectOfSpot.length; spot++) {
      objectOfSpot[spot] = next + message.getSpotSteps(spot);
      next = objectOfSpot[spot] + 1;
    }
    requireColumn("run lengths", message.getRunLengthsCount(), message.getRunGapsCount());
    List<int[]> runs = new ArrayList<>();
    int end = 0;
    for (int run = 0; run < message.getRunGapsCount(); run++) {
      int start = end + message.getRunGaps(run);
      end = start + message.getRunLengths(run);
      runs.add(new int[] {start, end});
    }
    venue.setChartOrder(objectOfSpot, runs);
  }

  private static Outline readOutline(OutlineMessage message, List<VenueObject> objects) {
    int index = message.getObject();
    if (index < 0 || index >= objects.size()) {
      throw new UnreadableException("an outline of object " + index + ", which is not there");
    }
    VenueObject object = objects.get(index);
    return new Outline(
        index, decodeCorners(object.x(), object.y(), message.getXList(), message.getYList()));
  }

  /** Decodes delta-encoded corners; the first is relative to the given point. */
  private static List<Outline.Point> decodeCorners(
      int fromX, int fromY, List<Integer> xSteps, List<Integer> ySteps) {
    requireColumn("an outline's y", ySteps.size(), xSteps.size());
    int x = fromX;
    int y = fromY;
    List<Outline.Point> points = new ArrayList<>(xSteps.size());
    for (int corner = 0; corner < xSteps.size(); corner++) {
      x += xSteps.get(corner);
      y += ySteps.get(corner);
      points.add(new Outline.Point(x, y));
    }
    return points;
  }

  private static void requireColumn(String column, int size, int expected) {
    if (size != expected) {
      throw new UnreadableException(
          "a venue's column of " + column + " has " + size + " values, not " + expected);
    }
  }
}
