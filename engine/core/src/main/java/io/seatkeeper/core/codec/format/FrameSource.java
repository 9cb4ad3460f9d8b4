package io.seatkeeper.core.codec.format;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Supplies a snapshot's frames, in order. */
@FunctionalInterface
public interface FrameSource {
  /** The next frame, or null when there is none. */
  byte @Nullable [] nextFrame() throws IOException;
}
