package io.seatkeeper.replication.placement;

import io.seatkeeper.core.state.ShardPlacementView;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of nodes that replicate the same logs (ADR 0070).
 *
 * @param number 0 for the primary cell; selects its range of event numbers
 * @param cluster the id of its Raft cluster
 * @param shards the number that it was founded with
 * @param active whether it has copied the global data, and so may have events
 * @param addresses the peer addresses of its nodes
 * @param formerIncarnations those from before it was restored
 */
public record Cell(
    int number,
    String name,
    UUID cluster,
    long incarnation,
    int shards,
    boolean active,
    List<String> regions,
    List<String> addresses,
    List<Long> formerIncarnations) {
  public static final int PRIMARY = 0;

  /** Event numbers have room for this many cells with the most shards each. */
  public static final int MAX_CELLS = 31;

  private static final String PLACEMENT_PREFIX = "cell-";

  public Cell {
    regions = regions.stream().distinct().sorted().toList();
    addresses = addresses.stream().distinct().sorted().toList();
  }

  /** The former ones and the current one. */
  public List<Long> incarnations() {
    return Stream.concat(formerIncarnations.stream(), Stream.of(incarnation)).toList();
  }

  public Cell withCluster(UUID other) {
    return new Cell(
        number, name, other, incarnation, shards, active, regions, addresses, formerIncarnations);
  }

  /** The shard name under which other cells record this cell's placement groups. */
  public String placementName() {
    return placementName(number);
  }

  public static String placementName(int cell) {
    return PLACEMENT_PREFIX + cell;
  }

  /** The cell that a placement refers to; empty if it names a local shard. */
  public static OptionalInt ofPlacement(@Nullable ShardPlacementView placement) {
    return ofShard(placement == null ? null : placement.shard());
  }

  public static OptionalInt ofShard(@Nullable String name) {
    return name != null && name.startsWith(PLACEMENT_PREFIX)
        ? OptionalInt.of(Integer.parseInt(name.substring(PLACEMENT_PREFIX.length())))
        : OptionalInt.empty();
  }

  /** The stored form. Later releases may append fields. */
  public String toLine() {
    return String.join(
        " ",
        Integer.toString(number),
        name,
        cluster.toString(),
        Long.toString(incarnation),
        Integer.toString(shards),
        active ? "active" : "joining",
        String.join(",", regions),
        String.join(",", addresses),
        formerIncarnations.stream()
            .map(String::valueOf)
            .collect(Collectors.joining(",", "[", "]")));
  }

  public static Cell parse(String line) {
    String[] fields = line.split(" ", -1);
    return new Cell(
        Integer.parseInt(fields[0]),
        fields[1],
        UUID.fromString(fields[2]),
        Long.parseLong(fields[3]),
        Integer.parseInt(fields[4]),
        fields[5].equals("active"),
        List.of(fields[6].split(",", -1)),
        List.of(fields[7].split(",", -1)),
        Pattern.compile("\\d+")
            .matcher(fields[8])
            .results()
            .map(match -> Long.valueOf(match.group()))
            .toList());
  }
}
