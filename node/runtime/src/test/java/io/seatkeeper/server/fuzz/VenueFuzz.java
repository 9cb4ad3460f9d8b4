package io.seatkeeper.server.fuzz;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.codec.format.UnreadableException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Venues, as charts travel in the log, from inside what deflates them. */
public final class VenueFuzz {
  private static final int HEAD_BYTES = 5;
  private static final int MAX_BYTES = 1 << 20;

  private VenueFuzz() {}

  public static void fuzzerTestOneInput(byte[] message) {
    Venue read;
    try {
      read = VenueCodec.decode(deflated(message));
    } catch (UnreadableException expected) {
      return;
    }
    Venue again = VenueCodec.decode(VenueCodec.encode(read));
    if (VenueCodec.hash(again) != VenueCodec.hash(read)) {
      throw new AssertionError("a venue is another one when it has been written and read again");
    }
  }

  private static byte[] deflated(byte[] message) {
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
      deflater.setInput(message);
      deflater.finish();
      byte[] bytes = new byte[HEAD_BYTES + message.length + message.length / 100 + 64];
      int length = deflater.deflate(bytes, HEAD_BYTES, bytes.length - HEAD_BYTES);
      ByteBuffer.wrap(bytes).put((byte) 1).putInt(message.length);
      return Arrays.copyOf(bytes, HEAD_BYTES + length);
    }
  }

  static List<byte[]> seeds() {
    return GoldenBytes.field("behaviour-1/hall.txt", 0).stream().map(VenueFuzz::inflated).toList();
  }

  private static byte[] inflated(byte[] venue) {
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(venue, HEAD_BYTES, venue.length - HEAD_BYTES);
      byte[] message = new byte[MAX_BYTES];
      return Arrays.copyOf(message, inflater.inflate(message));
    } catch (DataFormatException e) {
      throw new IllegalStateException("the golden venue is deflated", e);
    }
  }
}
