package io.seatkeeper.server.charts.seatlist;

import io.seatkeeper.server.charts.drawing.Drawing.DrawnCategory;
import io.seatkeeper.server.charts.drawing.ImportErrors;
import io.seatkeeper.server.charts.spreadsheetplan.PlanColourLegend;
import io.seatkeeper.server.sheets.values.CellPrice;
import io.seatkeeper.server.sheets.values.ExampleCollector;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping;
import io.seatkeeper.server.sheets.values.SeatListColumnMapping.Column;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The categories of a list or plan, with their colours and stated prices. */
final class SeatListCategories {
  private static final String ONLY_CATEGORY = "Seats";
  private static final Pattern BARE = Pattern.compile("\\d+([.,]\\d+)?");
  private static final String[] COLORS = {
    "#4c8dff", "#f5b84c", "#58c48d", "#f0718a", "#7c86f0", "#3fb6c9", "#c58bf2", "#e5804f"
  };

  private final Map<String, DrawnCategory> drawn = new LinkedHashMap<>();

  /** Categories as they are written first, by small letters or amount: Gold and gold are one. */
  private final Map<String, String> spellings = new HashMap<>();

  /** By category, each spelling of a price that a line has. */
  private final Map<String, Set<String>> prices = new LinkedHashMap<>();

  /**
   * Returns a line's category. Without categories each price is one, and without prices each
   * section.
   */
  String categoryOfRow(
      SeatListColumnMapping columns, SheetRow headers, SheetRow row, String section) {
    String categoryCell = columns.cell(row, Column.CATEGORY);
    String price = columns.cell(row, Column.PRICE);
    String text = !categoryCell.isEmpty() ? categoryCell : !price.isEmpty() ? price : section;
    String name = text.isEmpty() ? ONLY_CATEGORY : text;
    boolean isPrice = categoryCell.isEmpty() && !price.isEmpty();
    String key =
        drawn.containsKey(name)
            ? name
            : spellings.computeIfAbsent(
                isPrice ? CellPrice.normaliseAmount(name) : name.toLowerCase(Locale.ROOT),
                _ -> name);
    if (!drawn.containsKey(key)) {
      // A number alone says nothing to buyers, and reads like a price.
      boolean isBare = categoryCell.equals(key) && BARE.matcher(key).matches();
      String header = headers.cell(columns.indexOf(Column.CATEGORY));
      add(key, isBare ? (header.isEmpty() ? "Category" : header) + " " + key : key, "");
    }
    recordPrice(key, price);
    return key;
  }

  /** Returns the category of a section's uncoloured seats. */
  String categoryOfSection(String section) {
    String key = section.isEmpty() ? ONLY_CATEGORY : section;
    add(key, key, "");
    return key;
  }

  void addColour(int colour, PlanColourLegend.Meaning meaning) {
    add(meaning.name(), meaning.name(), "#" + HexFormat.of().toHexDigits(colour).substring(2));
    recordPrice(meaning.name(), meaning.price());
  }

  private void add(String key, String name, String colour) {
    String displayColour = colour.isEmpty() ? COLORS[drawn.size() % COLORS.length] : colour;
    drawn.putIfAbsent(key, new DrawnCategory("", key, name, displayColour, false));
  }

  private void recordPrice(String key, String price) {
    if (!price.isEmpty()) {
      prices.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(price);
    }
  }

  List<DrawnCategory> toDrawnCategories() {
    return List.copyOf(drawn.values());
  }

  /** The price of each category that has exactly one, as it is written first. */
  Map<String, String> prices() {
    Map<String, String> singlePrices = new LinkedHashMap<>();
    prices.forEach((key, amounts) -> {
      String first = amounts.iterator().next();
      if (CellPrice.isPrice(first) && isOneAmount(amounts)) {
        singlePrices.put(key, first);
      }
    });
    return singlePrices;
  }

  private static boolean isOneAmount(Set<String> amounts) {
    return amounts.stream().map(CellPrice::normaliseAmount).distinct().limit(2).count() == 1;
  }

  /** Notes how the categories were derived, and which have several prices. */
  void reportNotes(SeatListColumnMapping columns, ImportErrors errors) {
    if (!columns.has(Column.CATEGORY) && drawn.size() > 1) {
      errors.addNote(
          "The list has no categories: each "
              + (columns.has(Column.PRICE) ? "price" : "section")
              + " became a category.");
    }
    ExampleCollector mixedPrices = new ExampleCollector();
    prices.forEach((key, amounts) -> {
      if (!isOneAmount(amounts)) {
        mixedPrices.add(() -> ExampleCollector.truncate(key));
      }
    });
    mixedPrices.report(
        errors::addNote, "These categories have several prices in the list, but only one was used");
  }
}
