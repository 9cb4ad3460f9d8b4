package io.seatkeeper.server.state.placement;

import java.util.Map;

/** Waits until a change to a workspace's shared data, such as its keys, applies everywhere. */
public interface WorkspacePropagation {
  /** Identifies the current state of the shared data. */
  Map<String, Long> digests() throws InterruptedException;

  /** If the digests have changed, returns once all reachable parts of the cluster have the data. */
  void awaitPropagationSince(Map<String, Long> digests) throws InterruptedException;
}
