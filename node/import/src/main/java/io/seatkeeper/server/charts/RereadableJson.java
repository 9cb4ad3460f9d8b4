package io.seatkeeper.server.charts;

import java.io.IOException;
import java.io.Reader;

/** A JSON text that is too long to keep: it is read from its beginning as often as needed. */
@FunctionalInterface
interface RereadableJson {
  Reader open() throws IOException;
}
