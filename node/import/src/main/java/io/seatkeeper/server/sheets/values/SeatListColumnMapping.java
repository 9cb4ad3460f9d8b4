package io.seatkeeper.server.sheets.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps the columns of a seat list to their meanings, using headers in English, German, French and
 * other languages.
 */
public final class SeatListColumnMapping {
  /**
   * Possible meanings of ambiguous headers, used only if no other column has that meaning: a
   * running number is no seat, and Rang is a row in French but a section in German.
   */
  private static final Map<String, List<Column>> AMBIGUOUS_HEADERS =
      Map.ofEntries(
          Map.entry("rang", List.of(Column.ROW, Column.SECTION)),
          Map.entry("tisch", List.of(Column.ROW)),
          Map.entry("table", List.of(Column.ROW)),
          Map.entry("mesa", List.of(Column.ROW)),
          Map.entry("tavolo", List.of(Column.ROW)),
          Map.entry("platze", List.of(Column.SEAT)),
          Map.entry("sitze", List.of(Column.SEAT)),
          Map.entry("sitzplatze", List.of(Column.SEAT)),
          Map.entry("stuhle", List.of(Column.SEAT)),
          Map.entry("chairs", List.of(Column.SEAT)),
          Map.entry("chaises", List.of(Column.SEAT)),
          Map.entry("sedie", List.of(Column.SEAT)),
          Map.entry("places", List.of(Column.SEAT)),
          Map.entry("sieges", List.of(Column.SEAT)),
          Map.entry("number", List.of(Column.SEAT)),
          Map.entry("no", List.of(Column.SEAT)),
          Map.entry("n", List.of(Column.SEAT)),
          Map.entry("num", List.of(Column.SEAT)),
          Map.entry("nummer", List.of(Column.SEAT)),
          Map.entry("nr", List.of(Column.SEAT)),
          Map.entry("numero", List.of(Column.SEAT)));

  /** Column indexes by meaning; a section's name may span several columns. */
  private final Map<Column, List<Integer>> columns;

  private final List<Column> all;

  public enum Column {
    SECTION(
        "section sections sec sect seatsection seatingsection seatblock parthouse block area"
            + " sector stand stands level tier part zone"
            + " bereich sektor tribune rangbereich saalbereich platzgruppe ebene"
            + " bloc secteur espace niveau sector zona seccion grada bloque"
            + " settore sezione zone blocco tribuna emplacement setor vak sekcja sekce strefa"),
    ROW(
        "row rows rowname rownumber seatrow rowletter"
            + " reihe reihen reihennummer sitzreihe rangee fila filas file"
            + " fileira rij rzad rada rad rekke række"),
    SEAT(
        "seat seats seatnumber seatno sitz sitzplatz sitznummer sitznr stuhl platz platznr"
            + " platznummer place siege fauteuil asiento asientos butaca silla"
            + " posto posti poltrona lugar assento cadeira stoel plaats miejsce misto sedadlo"
            + " plats plass plads sæde"),
    CATEGORY(
        "category pricecategory pricelevel class kategorie preiskategorie platzkategorie"
            + " preisgruppe preisklasse preiszone pk categorie categoria categoriadeprecio"
            + " categoriadiprezzo categorieprix categorieprezzo categoriaprecio categoriaprezzo"),
    PRICE("price preis eur euro prix tarif precio prezzo tariffa preco prijs cena pris"),
    /** The number of seats, in a list with one line per row. */
    COUNT(
        "seatcount seatsperrow seatsrow"
            + " anzahlsitze anzahlplatze anzahlsitzplatze sitzanzahl platzanzahl"),
    /** The first and the last seat of a row, where it has one line. */
    FROM(
        "from von vonplatz platzvon vonsitz sitzvon fromseat seatfrom firstseat ersterplatz"
            + " startseat seatstart premiereplace desde primerasiento dalposto primoposto"),
    TO(
        "to bis bisplatz platzbis bissitz sitzbis toseat seatto lastseat letzterplatz"
            + " endseat seatend derniereplace hasta ultimoasiento alposto ultimoposto"),
    CAPACITY("capacity places standing kapazitat stehplatze capacite aforo capienza"),
    ACCESSIBLE(
        "accessible wheelchair rollstuhl rollstuhlplatz barrierefrei pmr fauteuilroulant"
            + " accesible sillaruedas sillas silladeruedas accessibile sediaarotelle"),
    X("x xpos posx xposition left"),
    Y("y ypos posy yposition top"),
    COMPANION(
        "companion companionseat begleitung begleitplatz begleiter begleitperson"
            + " accompagnateur accompagnant acompanante accompagnatore"),
    RESTRICTED(
        "restricted restrictedview obstructed obstructedview limitedview sichteinschrankung"
            + " eingeschranktesicht sichtbehinderung visibilitereduite visibilidadreducida"
            + " visibilitaridotta"),
    /** Whether an aisle comes after a seat, or after which seats of a row. */
    AISLE(
        "aisleafter aisleafterseat gapafter gangnach gangnachplatz alleeapres couloirapres"
            + " pasillodespues pasillotras corridoiodopo"),
    /** Decides whether a line is imported. Only an answer gives a column this meaning. */
    STATUS("");

    private final String words;
    private final String optionValue = name().toLowerCase(Locale.ROOT);

    Column(String words) {
      this.words = " " + words + " ";
    }

    /** Returns its name in the {@code columns} option. */
    public String optionValue() {
      return optionValue;
    }

    /** Whether several columns can have this meaning. */
    public boolean isRepeatable() {
      return this == SECTION || this == COUNT || this == STATUS;
    }
  }

  private SeatListColumnMapping(Map<Column, List<Integer>> columns) {
    this.columns = columns;
    this.all = List.copyOf(columns.keySet());
  }

  /** Whether the values of a column with this name in the option can be answered one by one. */
  public static boolean canHaveYesOrNo(String meaning) {
    return Stream.of(
            Column.ACCESSIBLE, Column.COMPANION, Column.RESTRICTED, Column.AISLE, Column.STATUS)
        .anyMatch(column -> column.optionValue().equals(meaning));
  }

  /** The columns that a line names; null when it is no header of a seat list. */
  public static @Nullable SeatListColumnMapping of(SheetRow row) {
    if (hasNumber(row)) {
      return null;
    }
    SeatListColumnMapping mapping = fromHeaderNames(row);
    boolean hasAreas = mapping.has(Column.SECTION) && mapping.has(Column.CAPACITY);
    return hasAreas || (mapping.hasSeats() && mapping.columns.size() > 1) ? mapping : null;
  }

  /** No header is a number: that tells it from nearly all seats. */
  private static boolean hasNumber(SheetRow row) {
    for (String cell : row.cells()) {
      if (!cell.isEmpty() && isDigit(cell.charAt(0))) {
        return true;
      }
    }
    return false;
  }

  /** The columns that a line names, whether it is a header or not. */
  public static SeatListColumnMapping fromHeaderNames(SheetRow row) {
    Map<Column, List<Integer>> columns = new EnumMap<>(Column.class);
    for (int column = 0; column < row.cells().size(); column++) {
      Column meaning = meaningOf(row.cell(column));
      if (meaning != null) {
        columns.putIfAbsent(meaning, List.of(column));
      }
    }
    for (int column = 0; column < row.cells().size(); column++) {
      for (Column meaning : possibleMeanings(row.cell(column))) {
        if (columns.putIfAbsent(meaning, List.of(column)) == null) {
          break;
        }
      }
    }
    return new SeatListColumnMapping(columns);
  }

  /** The columns by the words of the option {@code columns}. */
  public static SeatListColumnMapping fromOption(List<String> words) {
    Map<Column, List<Integer>> columns = new EnumMap<>(Column.class);
    for (int column = 0; column < words.size(); column++) {
      if (!words.get(column).isEmpty()) {
        columns
            .computeIfAbsent(
                Column.valueOf(words.get(column).toUpperCase(Locale.ROOT)), _ -> new ArrayList<>())
            .add(column);
      }
    }
    return new SeatListColumnMapping(columns);
  }

  /** Returns a header's unambiguous meaning, or null. */
  public static @Nullable Column meaningOf(String header) {
    String word = ColumnHeaderNormalizer.normalise(header);
    for (Column column : Column.values()) {
      if (!word.isEmpty() && column.words.contains(" " + word + " ")) {
        return column;
      }
    }
    return null;
  }

  /** Returns an ambiguous header's possible meanings, the most likely first. */
  public static List<Column> possibleMeanings(String header) {
    return AMBIGUOUS_HEADERS.getOrDefault(ColumnHeaderNormalizer.normalise(header), List.of());
  }

  private static boolean isDigit(char letter) {
    return letter >= '0' && letter <= '9';
  }

  public boolean has(Column column) {
    return columns.containsKey(column);
  }

  /** Whether something says which seats there are. */
  public boolean hasSeats() {
    return has(Column.SEAT) || has(Column.COUNT) || (has(Column.FROM) && has(Column.TO));
  }

  /** Returns the first index of a column; -1 if it is absent. */
  public int indexOf(Column column) {
    List<Integer> at = columns.get(column);
    return at == null ? -1 : at.getFirst();
  }

  public List<Integer> indexesOf(Column column) {
    return columns.getOrDefault(column, List.of());
  }

  /** Returns a row's text for a column; empty if there is none. */
  public String cell(SheetRow row, Column column) {
    List<Integer> at = columns.getOrDefault(column, List.of());
    if (at.isEmpty()) {
      return "";
    }
    return at.size() == 1
        ? row.cell(at.getFirst())
        : at.stream()
            .map(row::cell)
            .filter(cell -> !cell.isEmpty())
            .collect(Collectors.joining(" "));
  }

  /** A line with the text of the one above where it has none; most are not copied for that. */
  public SheetRow fillFromAbove(SheetRow row, SheetRow rowAbove, Column column) {
    SheetRow filledRow = row;
    for (int at : columns.getOrDefault(column, List.of())) {
      if (row.cell(at).isEmpty() && !rowAbove.cell(at).isEmpty()) {
        filledRow = filledRow.withCell(at, rowAbove.cell(at));
      }
    }
    return filledRow;
  }

  public List<Column> mappedColumns() {
    return all;
  }

  /** Returns each column's meaning, as named in the {@code columns} option. */
  public List<String> optionValues(int width) {
    List<String> words = new ArrayList<>(Collections.nCopies(width, ""));
    columns.forEach((column, places) -> {
      for (int at : places) {
        while (words.size() <= at) {
          words.add("");
        }
        words.set(at, column.optionValue());
      }
    });
    return words;
  }

  /** The same with another meaning of some columns; null for none. */
  public SeatListColumnMapping withColumn(@Nullable Column column, List<Integer> places) {
    Map<Column, List<Integer>> newColumns = new EnumMap<>(Column.class);
    columns.forEach((kind, at) -> {
      List<Integer> left = at.stream().filter(place -> !places.contains(place)).toList();
      if (!left.isEmpty()) {
        newColumns.put(kind, left);
      }
    });
    if (column != null) {
      Set<Integer> indexes = new TreeSet<>(newColumns.getOrDefault(column, List.of()));
      indexes.addAll(places);
      newColumns.put(column, List.copyOf(indexes));
    }
    return new SeatListColumnMapping(newColumns);
  }
}
