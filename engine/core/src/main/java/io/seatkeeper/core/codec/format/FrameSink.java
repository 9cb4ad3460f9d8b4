package io.seatkeeper.core.codec.format;

import java.io.IOException;

/** Receives a snapshot's frames, in order. */
@FunctionalInterface
public interface FrameSink {
  /** Takes the next frame, of at most {@code SnapshotFraming#LARGEST_BYTES}; it is the sink's. */
  void frame(byte[] frame) throws IOException;
}
