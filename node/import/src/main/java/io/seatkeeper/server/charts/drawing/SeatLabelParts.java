package io.seatkeeper.server.charts.drawing;

import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueObject;
import java.util.List;

/**
 * The names of a seat or standing place in Seatkeeper's own format, derived from its labels in a
 * venue.
 *
 * @param name what it is called in its row, at its table, or in its section
 * @param shown what buyers read instead of the name, empty for the same
 * @param label the whole label, empty where section, row and name make it
 * @param labelShown what buyers read instead of the whole label, empty where the parts make it
 */
public record SeatLabelParts(String name, String shown, String label, String labelShown) {
  private static final String NO_NAME = "?";

  /**
   * A row or table.
   *
   * @param name empty for none
   * @param shown what buyers read instead, empty for the same
   */
  public record Group(String name, String shown) {
    public static final Group NONE = new Group("", "");

    /** Derives the group from the labels of a row's seats or a table's chairs. */
    public static Group of(Section section, List<VenueObject> seats) {
      String name = commonRowName(section.label(), seats.stream().map(VenueObject::label).toList());
      String displayedName =
          commonRowName(
              SeatLabelRowSplitter.displayedLabel(section),
              seats.stream().map(SeatLabelRowSplitter::displayedLabel).toList());
      return name.equals(NO_NAME)
          ? NONE
          : new Group(name, displayedName.equals(name) || name.isEmpty() ? "" : displayedName);
    }

    /** Returns the text between the section and the last dash before the labels differ. */
    private static String commonRowName(String section, List<String> labels) {
      String first = labels.getFirst();
      int start = section.isEmpty() ? 0 : section.length() + 1;
      if (!labels.stream().allMatch(label -> isPrefixOf(section, label))) {
        return "";
      }
      int prefixLength = commonPrefixLength(labels);
      // A number of one seat may be how another one begins: 1 and 12.
      int end = first.lastIndexOf('-', labels.size() > 1 ? prefixLength - 1 : prefixLength);
      return end > start ? first.substring(start, end) : "";
    }
  }

  /** The names of a seat in a row, of a chair at a table, or of what stands alone. */
  public static SeatLabelParts of(Section section, Group group, VenueObject object) {
    String name = stripPrefix(object.label(), section.label(), group.name());
    boolean isDerivedLabel =
        !name.isEmpty()
            && !name.equals(NO_NAME)
            && join(section.label(), group.name(), name).equals(object.label());
    String ownName = name.isEmpty() || name.equals(NO_NAME) ? object.label() : name;
    String displayedLabel = SeatLabelRowSplitter.displayedLabel(object);
    String groupShown = group.shown().isEmpty() ? group.name() : group.shown();
    String displayedName =
        stripPrefix(displayedLabel, SeatLabelRowSplitter.displayedLabel(section), groupShown);
    displayedName = displayedName.equals(ownName) ? "" : displayedName;
    boolean nothingShown =
        section.displayedLabel().isEmpty() && group.shown().isEmpty() && displayedName.isEmpty();
    String shownByParts =
        nothingShown
            ? object.label()
            : join(
                SeatLabelRowSplitter.displayedLabel(section),
                groupShown,
                displayedName.isEmpty() ? ownName : displayedName);
    return shownByParts.equals(displayedLabel)
        ? new SeatLabelParts(ownName, displayedName, isDerivedLabel ? "" : object.label(), "")
        : new SeatLabelParts(ownName, "", isDerivedLabel ? "" : object.label(), displayedLabel);
  }

  /** Returns the label without its section and row; the whole label if they do not match. */
  private static String stripPrefix(String label, String section, String group) {
    String before = join(section, group);
    return isPrefixOf(before, label)
        ? label.substring(before.isEmpty() ? 0 : before.length() + 1)
        : label;
  }

  /** Returns how many characters all labels begin with. There must be at least one label. */
  static int commonPrefixLength(List<String> labels) {
    // Every purchase runs this for its seats' rows, so it copies no label.
    String first = labels.getFirst();
    int length = first.length();
    for (String label : labels) {
      while (!label.regionMatches(0, first, 0, length)) {
        length--;
      }
    }
    return length;
  }

  private static boolean isPrefixOf(String before, String label) {
    return before.isEmpty()
        || (label.length() > before.length()
            && label.startsWith(before)
            && label.charAt(before.length()) == '-');
  }

  /** The parts of a label that are not empty, with dashes between them. */
  public static String join(String... parts) {
    StringBuilder label = new StringBuilder();
    for (String part : parts) {
      if (!part.isEmpty()) {
        label.append(label.isEmpty() ? "" : "-").append(part);
      }
    }
    return label.toString();
  }
}
