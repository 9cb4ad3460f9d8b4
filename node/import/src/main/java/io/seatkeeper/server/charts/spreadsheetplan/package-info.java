/** Reads seating plans that are drawn in the cells of a spreadsheet. */
@NullMarked
package io.seatkeeper.server.charts.spreadsheetplan;

import org.jspecify.annotations.NullMarked;
