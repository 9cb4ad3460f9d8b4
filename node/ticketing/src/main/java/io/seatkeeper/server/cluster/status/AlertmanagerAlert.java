package io.seatkeeper.server.cluster.status;

import io.avaje.jsonb.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An alert in Alertmanager's API v2 format, limited to the fields that are displayed. */
@Json
record AlertmanagerAlert(
    @Nullable Map<String, String> labels,
    @Nullable Map<String, String> annotations,
    @Nullable String startsAt) {
  String label(String name) {
    return labels == null ? "" : labels.getOrDefault(name, "");
  }

  String annotation(String name) {
    return annotations == null ? "" : annotations.getOrDefault(name, "");
  }
}
