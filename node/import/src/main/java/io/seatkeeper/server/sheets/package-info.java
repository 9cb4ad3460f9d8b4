/** Reads the files that spreadsheets save: their lines, and the colours of their cells. */
@NullMarked
package io.seatkeeper.server.sheets;

import org.jspecify.annotations.NullMarked;
