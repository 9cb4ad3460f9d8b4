package io.seatkeeper.core.codec.format;

import java.io.IOException;

/** Receives a snapshot's frames, in order. */
@FunctionalInterface
public interface FrameSink {
  /** Takes ownership of the next frame, of at most 1 MiB. */
  void writeFrame(byte[] frame) throws IOException;
}
