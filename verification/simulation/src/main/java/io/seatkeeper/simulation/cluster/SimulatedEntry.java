package io.seatkeeper.simulation.cluster;

import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a simulated log: several requests with the leader's timestamps. One entry in four is
 * stored in the real log's binary encoding, which costs as much as applying it.
 */
final class SimulatedEntry {
  final long index;
  final int term;
  final long logMillis;
  final long wallMillis;

  /** The client's side of each request; null for the leader's own. */
  final List<@Nullable InFlightRequest> flights;

  private static final int AS_BYTES = 4;

  private final List<byte[]> bytes = new ArrayList<>();
  private @Nullable List<Request> requests;

  SimulatedEntry(
      long index,
      int term,
      long logMillis,
      long wallMillis,
      List<@Nullable InFlightRequest> flights,
      List<Request> requests) {
    this.index = index;
    this.term = term;
    this.logMillis = logMillis;
    this.wallMillis = wallMillis;
    this.flights = flights;
    if (index % AS_BYTES == 0) {
      requests.forEach(request -> bytes.add(CommandCodec.encode(request)));
    } else {
      this.requests = requests;
    }
  }

  List<Request> requests() {
    if (requests == null) {
      requests = new ArrayList<>(bytes.size());
      for (byte[] command : bytes) {
        requests.add(CommandCodec.decode(command, 0, command.length));
      }
    }
    return requests;
  }
}
