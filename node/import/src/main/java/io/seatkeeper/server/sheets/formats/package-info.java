/** Reads spreadsheet files: their rows and cell colours. */
@NullMarked
package io.seatkeeper.server.sheets.formats;

import org.jspecify.annotations.NullMarked;
