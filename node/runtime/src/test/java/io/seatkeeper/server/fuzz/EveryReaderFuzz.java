package io.seatkeeper.server.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** All readers of foreign bytes in one process, which starts once; the first byte says which. */
public final class EveryReaderFuzz {
  private static final List<FuzzTarget> READERS = FuzzTarget.all();

  private EveryReaderFuzz() {}

  /** Loads and instruments the readers before Jazzer starts the timeout of the first input. */
  public static void fuzzerInitialize() throws Exception {
    for (byte[] seed : seeds()) {
      fuzzerTestOneInput(seed);
    }
  }

  public static void fuzzerTestOneInput(byte[] bytes) throws Exception {
    if (bytes.length > 0) {
      FuzzTarget reader = READERS.get(Byte.toUnsignedInt(bytes[0]) % READERS.size());
      reader.input().take(Arrays.copyOfRange(bytes, 1, bytes.length));
    }
  }

  /** Sound bytes of every reader, each behind the byte that chooses it. */
  static List<byte[]> seeds() {
    List<byte[]> seeds = new ArrayList<>();
    for (int number = 0; number < READERS.size(); number++) {
      for (byte[] own : READERS.get(number).seeds()) {
        byte[] seed = new byte[1 + own.length];
        seed[0] = (byte) number;
        System.arraycopy(own, 0, seed, 1, own.length);
        seeds.add(seed);
      }
    }
    return seeds;
  }
}
