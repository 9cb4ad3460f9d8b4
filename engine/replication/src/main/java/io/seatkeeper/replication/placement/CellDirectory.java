package io.seatkeeper.replication.placement;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cells of a cluster, as one of them knows them. Empty until a second cell is added.
 *
 * @param self the number of this node's cell
 * @param all by number, so the primary cell is first
 */
public record CellDirectory(int self, List<Cell> all) {
  public static final CellDirectory NONE = new CellDirectory(Cell.PRIMARY, List.of());
  public static final String DOCUMENT = "log/cells";

  public CellDirectory {
    all = all.stream().sorted(Comparator.comparingInt(Cell::number)).toList();
  }

  public static CellDirectory readFrom(ShardView catalogue) {
    if (!VersionedFeature.CELLS.isEnabledAt(catalogue.featureVersion())) {
      return NONE;
    }
    return catalogue.workspaces().stream()
        .flatMap(
            workspace -> Stream.ofNullable(catalogue.document(workspace.workspace(), DOCUMENT)))
        .max(Comparator.comparingLong(StoredDocument::revision))
        .map(document -> parse(new String(document.bytes().toArray(), UTF_8)))
        .orElse(NONE);
  }

  public static CellDirectory parse(String text) {
    List<String> lines = text.lines().toList();
    return new CellDirectory(
        Integer.parseInt(lines.getFirst()), lines.stream().skip(1).map(Cell::parse).toList());
  }

  public String toText() {
    return all.stream()
        .map(cell -> cell.toLine() + "\n")
        .collect(Collectors.joining("", self + "\n", ""));
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** Whether this node is in the primary cell, as it is in a cluster without cells. */
  public boolean isPrimary() {
    return self == Cell.PRIMARY;
  }

  /** Whether another cell may have events, so that local state is a partial view. */
  public boolean isDivided() {
    return all.size() > 1 && (!isPrimary() || active().size() > 1);
  }

  public Cell primary() {
    return all.getFirst();
  }

  public Cell own() {
    return find(self).orElseThrow();
  }

  /** The cells that may have events. */
  public List<Cell> active() {
    return all.stream().filter(Cell::active).toList();
  }

  /** The regions in which an event can have its home. */
  public List<String> regions() {
    return active().stream().flatMap(cell -> cell.regions().stream()).distinct().sorted().toList();
  }

  public List<Cell> others() {
    return all.stream().filter(cell -> cell.number() != self).toList();
  }

  public Optional<Cell> find(int number) {
    return all.stream().filter(cell -> cell.number() == number).findFirst();
  }

  /** Finds the cell for a value of {@code node.cell}; the primary cell for none. */
  public Optional<Cell> find(String name) {
    return all.stream().filter(cell -> name.isEmpty() || cell.name().equals(name)).findFirst();
  }

  public Optional<Cell> find(UUID cluster) {
    return all.stream().filter(cell -> cell.cluster().equals(cluster)).findFirst();
  }

  /** Whether a causal token or a cursor is from another cell. */
  public boolean isOtherIncarnation(long incarnation) {
    return !isEmpty()
        && all.stream()
            .anyMatch(cell -> cell.number() != self && cell.incarnation() == incarnation);
  }

  /** Adds a cell, or replaces the one with its number. */
  public CellDirectory with(Cell cell) {
    return new CellDirectory(
        self, Stream.concat(without(cell).all.stream(), Stream.of(cell)).toList());
  }

  public CellDirectory without(Cell cell) {
    return new CellDirectory(
        self, all.stream().filter(other -> other.number() != cell.number()).toList());
  }
}
