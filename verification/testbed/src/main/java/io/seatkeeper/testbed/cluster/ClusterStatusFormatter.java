package io.seatkeeper.testbed.cluster;

import io.seatkeeper.server.cli.NodeReadiness.ShardHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats a cluster's status as human-readable text. */
public final class ClusterStatusFormatter {
  private ClusterStatusFormatter() {}

  /** The nodes, then the shards, a line each with headings. */
  public static List<String> formatTable(LocalClusterStatus status) {
    List<String> lines = new ArrayList<>();
    lines.add("  node  process   state      restarts  URL");
    for (LocalClusterStatus.Member member : status.members()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  %-4s  %-8s  %-9s  %8d  %s",
              member.name(),
              member.process().pid() == 0 ? "-" : String.valueOf(member.process().pid()),
              formatState(member),
              member.process().restarts(),
              member.url()));
    }
    if (!status.shards().isEmpty()) {
      lines.add(
          "  shard     leader  index"
              + status.members().stream()
                  .map(member -> String.format(Locale.ROOT, "  %10s", member.name()))
                  .collect(Collectors.joining()));
    }
    for (String shard : status.shards()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "  %-8s  %-6s       %s",
              shard,
              status.leader(shard).map(LocalClusterStatus.Member::name).orElse("none"),
              status.members().stream()
                  .map(member -> String.format(Locale.ROOT, "  %10s", formatIndex(member, shard)))
                  .collect(Collectors.joining())));
    }
    return lines;
  }

  /** Returns every node's state and every shard's leader, on one line. */
  public static String formatSummary(LocalClusterStatus status) {
    String states =
        status.members().stream()
            .map(member -> member.name() + " " + formatState(member))
            .collect(Collectors.joining(", "));
    String leaders =
        status.shards().stream()
            .map(shard ->
                shard
                    + " led by "
                    + status.leader(shard).map(LocalClusterStatus.Member::name).orElse("none"))
            .collect(Collectors.joining(", "));
    return leaders.isEmpty() ? states : states + "; " + leaders;
  }

  private static String formatIndex(LocalClusterStatus.Member member, String shard) {
    return member
        .replica(shard)
        .map((ShardHealth replica) ->
            replica.ready() ? String.valueOf(replica.index()) : replica.index() + "?")
        .orElse("-");
  }

  private static String formatState(LocalClusterStatus.Member member) {
    return switch (member.process().state()) {
      case STARTING -> "starting";
      case RUNNING -> member.health().ready() ? "ready" : "not ready";
      case WAITING -> "waiting";
      case HELD -> "killed";
      case ENDED -> "ended";
    };
  }
}
