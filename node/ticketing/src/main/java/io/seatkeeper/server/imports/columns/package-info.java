/** Reads an uploaded list of guests or codes, and asks about its columns. */
@NullMarked
package io.seatkeeper.server.imports.columns;

import org.jspecify.annotations.NullMarked;
