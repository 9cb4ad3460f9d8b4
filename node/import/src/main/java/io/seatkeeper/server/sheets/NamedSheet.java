package io.seatkeeper.server.sheets;

import io.seatkeeper.server.cells.SheetRow;
import java.util.List;

/**
 * A visible sheet of a workbook.
 *
 * @param name empty for the only one of a text
 */
public record NamedSheet(String name, List<SheetRow> lines) {}
