package io.seatkeeper.server.charts.spreadsheetplan;

import io.seatkeeper.server.sheets.values.CellFills;
import io.seatkeeper.server.sheets.values.CellPrice;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The meaning of the colours in a seating plan, taken from its legend: a coloured cell containing
 * text, or an empty one with text beside it. Other colours are labelled with the colour's name.
 */
public final class PlanColourLegend {
  /** The names of hues, each up to so many degrees of the colour wheel. */
  private static final NavigableMap<Integer, String> HUES =
      new TreeMap<>(
          Map.of(
              15,
              "Red",
              42,
              "Orange",
              70,
              "Yellow",
              165,
              "Green",
              190,
              "Turquoise",
              255,
              "Blue",
              290,
              "Purple",
              345,
              "Pink",
              360,
              "Red"));

  /** Red, green and blue of a grey are no further apart. */
  private static final int GREY_SPREAD = 12;

  /**
   * A colour of seats.
   *
   * @param price what the key says they cost, as it is written; empty for nothing
   * @param isInKey whether the plan has given it the name
   */
  public record Meaning(String name, String price, boolean isInKey) {}

  private final CellFills fills;
  private final Map<Integer, Meaning> meanings = new LinkedHashMap<>();
  private final SpreadsheetSeatPlan plan;

  public PlanColourLegend(List<SheetRow> lines, CellFills fills, boolean asks, boolean hasTotals) {
    this.fills = fills;
    SpreadsheetSeatPlan withKey = SpreadsheetSeatPlan.of(lines, asks, hasTotals);
    Map<String, Set<Integer>> ofSections = new HashMap<>();
    Set<Integer> colours = new LinkedHashSet<>();
    for (SpreadsheetSeatPlan.Place place : withKey.places()) {
      colours.add(colourOf(place));
      ofSections.computeIfAbsent(place.section(), _ -> new HashSet<>()).add(colourOf(place));
    }
    if (colours.size() < 2 || fills.isFull()) {
      plan = withKey;
      return;
    }
    colours.remove(CellFills.NONE);
    plan =
        SpreadsheetSeatPlan.of(
            lines.stream().map(row -> extractLegend(row, withKey, colours, ofSections)).toList(),
            asks,
            hasTotals);
    Set<Integer> left = plan.places().stream().map(this::colourOf).collect(Collectors.toSet());
    colours.forEach(
        colour -> meanings.putIfAbsent(colour, new Meaning(colourName(colour), "", false)));
    meanings.keySet().retainAll(left.size() < 2 ? Set.of() : left);
    numberDuplicateNames();
  }

  private SheetRow extractLegend(
      SheetRow row,
      SpreadsheetSeatPlan withKey,
      Set<Integer> colours,
      Map<String, Set<Integer>> ofSections) {
    List<String> cells = new ArrayList<>(row.cells());
    for (int column = 0; column < row.width(); column++) {
      int colour = fills.colourAt(row.number(), column);
      boolean mayBeLegend = colours.contains(colour) && !withKey.isPartOfRow(row.number(), column);
      int end = mayBeLegend ? endOfLegendEntry(row, column) : column;
      List<String> texts = cells.subList(column, end);
      List<String> labels = texts.stream().filter(text -> !text.isEmpty()).toList();
      if (!labels.isEmpty()) {
        boolean hasPrice = labels.size() > 1 && CellPrice.isPrice(labels.getLast());
        String name = hasPrice ? labels.getFirst() : String.join(" ", labels);
        String price = hasPrice ? labels.getLast() : CellPrice.findTrailingPrice(name);
        meanings.putIfAbsent(colour, new Meaning(name, price, true));
        boolean isHeading =
            price.isEmpty() && Set.of(colour).equals(ofSections.get(row.cell(column)));
        if (!isHeading) {
          Collections.fill(texts, "");
        }
      }
    }
    return new SheetRow(row.number(), cells);
  }

  /** Returns the column after a coloured cell's legend text; its own column if it is no legend. */
  private int endOfLegendEntry(SheetRow row, int column) {
    String text = row.cell(column);
    int end = column + 1;
    while (end <= column + 3
        && !row.cell(end).isEmpty()
        && fills.colourAt(row.number(), end) == CellFills.NONE) {
      end++;
    }
    if (text.isEmpty()) {
      boolean standsAlone =
          row.cell(column - 1).isEmpty()
              && fills.colourAt(row.number(), column - 1) == CellFills.NONE;
      return standsAlone && end <= column + 3 && row.cell(end).isEmpty() ? end : column;
    }
    boolean hasPrice =
        end == column + 2 && row.cell(end).isEmpty() && CellPrice.isPrice(row.cell(column + 1));
    if (SpreadsheetSeatPlan.isSeatOrRow(text) && row.filledCellCount() > (hasPrice ? 2 : 1)) {
      return column;
    }
    return PlanWords.isStage(text) ? column : column + (hasPrice ? 2 : 1);
  }

  private static String colourName(int colour) {
    int red = colour >> 16;
    int green = colour >> 8 & 0xFF;
    int blue = colour & 0xFF;
    if (Math.max(red, Math.max(green, blue)) - Math.min(red, Math.min(green, blue))
        <= GREY_SPREAD) {
      return "Grey";
    }
    double hue = Math.toDegrees(Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue));
    return HUES.tailMap(Math.floorMod((int) hue, 360), false).firstEntry().getValue();
  }

  /** Each colour is a category of its own, though two may both be blue. */
  private void numberDuplicateNames() {
    Map<String, Integer> counts = new HashMap<>();
    meanings.replaceAll((_, meaning) -> {
      int count = counts.merge(meaning.name(), 1, Integer::sum);
      return count == 1
          ? meaning
          : new Meaning(meaning.name() + " " + count, meaning.price(), meaning.isInKey());
    });
  }

  /** The plan without its key. */
  public SpreadsheetSeatPlan plan() {
    return plan;
  }

  public int colourOf(SpreadsheetSeatPlan.Place place) {
    return fills.colourAt(place.line(), place.column());
  }

  /** By colour, those of the key first; none where colours tell no seats apart. */
  public Map<Integer, Meaning> meanings() {
    return meanings;
  }
}
