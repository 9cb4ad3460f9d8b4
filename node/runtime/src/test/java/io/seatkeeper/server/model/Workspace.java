package io.seatkeeper.server.model;

import java.util.List;

/** A workspace's keys, by role. */
record Workspace(
    String name, String owner, String boxOffice, String reader, String door, String browser) {
  boolean isLive() {
    return owner.startsWith("sk_live_");
  }

  boolean has(String key) {
    return List.of(owner, boxOffice, reader, door, browser).contains(key);
  }
}
