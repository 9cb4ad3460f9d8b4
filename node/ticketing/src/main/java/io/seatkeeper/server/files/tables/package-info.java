/** Writes tables as CSV or Excel files, and streams them as downloads. */
@NullMarked
package io.seatkeeper.server.files.tables;

import org.jspecify.annotations.NullMarked;
