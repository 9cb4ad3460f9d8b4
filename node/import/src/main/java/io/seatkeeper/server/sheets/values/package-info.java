/** Interprets the contents of spreadsheet cells: headers, seats, prices and dates. */
@NullMarked
package io.seatkeeper.server.sheets.values;

import org.jspecify.annotations.NullMarked;
