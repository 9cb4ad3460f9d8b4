package io.seatkeeper.server.state.placement;

import io.avaje.jsonb.Json;
import org.jspecify.annotations.Nullable;

/** Decides where a new event lives. Without cells, that is always here. */
public interface HomeAssignment {
  /**
   * The group of an event that is about to be created.
   *
   * @param chartVersion 0 for the newest
   * @param region null for any
   */
  @Json
  record NewGroup(
      String group, String workspace, String chart, int chartVersion, @Nullable String region) {}

  /** Returns the number of the group's cell, which then has the chart. */
  int assign(NewGroup group) throws InterruptedException;

  /** Rejects a new event that asks for a region in which this cell has no node. */
  void requireRegion(String region);

  /** The name by which operators know the home of this node's events; null without cells. */
  @Nullable String localName();
}
