package io.seatkeeper.server.imports.columns;

import static io.seatkeeper.server.imports.columns.ImportColumnKind.CODE;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.FIRST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.LAST_NAME;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.MEMBER;
import static io.seatkeeper.server.imports.columns.ImportColumnKind.NAME;

import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.sheets.columns.CellWords;
import io.seatkeeper.server.sheets.values.SheetRow;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides where a word such as Nan, Null or None means an empty cell. It stays a name or a code
 * unless the list shows that it writes this word for nothing, and a label if the event has it.
 */
final class PlaceholderCells {
  private static final Set<ImportColumnKind> NAMES = EnumSet.of(FIRST_NAME, LAST_NAME, NAME);
  private static final Set<ImportColumnKind> CODES = EnumSet.of(CODE, MEMBER);

  private final ColumnHints hints;

  /** The exact spellings that mean nothing in this list. Nobody writes a name like these three. */
  private final Set<String> spellings = new HashSet<>(Set.of("NaN", "nan", "null"));

  PlaceholderCells(List<SheetRow> lines, ImportColumns columns, ColumnHints hints) {
    this.hints = hints;
    Set<List<Object>> seenCells = new HashSet<>();
    for (SheetRow row : lines) {
      for (int column = 0; column < row.cells().size(); column++) {
        String cell = row.cell(column);
        if (CellWords.isPlaceholder(cell)
            && !spellings.contains(cell)
            && cannotBeMeant(row, column, columns, !seenCells.add(List.of(column, cell)))) {
          spellings.add(cell);
        }
      }
    }
  }

  private boolean cannotBeMeant(
      SheetRow row, int column, ImportColumns columns, boolean isRepeated) {
    String cell = row.cell(column);
    ImportColumnKind kind = columns.kindOf(column);
    boolean isNameCase = cell.equals("Nan") || cell.equals("Null");
    // People also write "None" in a note, as a status or for companions.
    if (kind == null || kind.takesYesOrNo()) {
      return !isNameCase && !cell.equalsIgnoreCase("none");
    }
    return switch (kind) {
      case CODE -> isRepeated || cell.length() < CommonRequests.MIN_CODE;
      case MEMBER -> true;
      case NAME -> isRepeated && !isNameCase && !columns.has(FIRST_NAME);
      case FIRST_NAME ->
          columns.indexesOf(LAST_NAME).stream().map(row::cell).anyMatch(cell::equals);
      case LAST_NAME -> false;
      default -> !hints.isLabel(kind, cell);
    };
  }

  /** A cell's text in a column of some kind; empty for a placeholder. */
  String textOf(String cell, ImportColumnKind kind) {
    if (!CellWords.isPlaceholder(cell)) {
      return cell;
    }
    if (NAMES.contains(kind) || CODES.contains(kind)) {
      return CellWords.isWord(cell) && !spellings.contains(cell) ? cell : "";
    }
    return hints.isLabel(kind, cell) ? cell : "";
  }
}
