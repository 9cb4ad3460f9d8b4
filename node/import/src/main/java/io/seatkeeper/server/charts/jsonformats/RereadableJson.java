package io.seatkeeper.server.charts.jsonformats;

import java.io.IOException;
import java.io.Reader;

/**
 * A JSON text that is too large to keep in memory, and is reread from the start as often as needed.
 */
@FunctionalInterface
interface RereadableJson {
  Reader open() throws IOException;
}
