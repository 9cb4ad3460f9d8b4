/** Parsing, normalisation and rendering of human-readable text. */
@NullMarked
package io.seatkeeper.server.text;

import org.jspecify.annotations.NullMarked;
