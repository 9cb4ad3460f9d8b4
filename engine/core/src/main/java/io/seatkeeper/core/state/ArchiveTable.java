package io.seatkeeper.core.state;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.hash.StateHash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** A shard's archives, indexed for lookups. */
public final class ArchiveTable {
  private static final long ARCHIVE = 0x74;

  private final StateHash hash;
  private final TreeMap<String, ArchivedGroup> groups = new TreeMap<>();
  private final Int2ObjectHashMap<ArchivedGroup> groupByEvent = new Int2ObjectHashMap<>();
  private final Int2ObjectHashMap<List<ArchivedGroup>> groupsByBasket = new Int2ObjectHashMap<>();

  /** By workspace, then subject. */
  private final TreeMap<String, TreeMap<String, ArchivedDocuments>> documents = new TreeMap<>();

  /** The number of archives per prefix, so that listing other prefixes skips the archives. */
  private final TreeMap<String, Integer> archivesByPrefix = new TreeMap<>();

  private int size;
  private long orders;

  ArchiveTable(StateHash hash) {
    this.hash = hash;
  }

  public @Nullable ArchivedGroup group(String group) {
    return groups.get(group);
  }

  public @Nullable ArchivedGroup findByEvent(int number) {
    return groupByEvent.get(number);
  }

  public @Nullable ArchivedDocuments documents(String workspace, String subject) {
    TreeMap<String, ArchivedDocuments> ofWorkspace = documents.get(workspace);
    return ofWorkspace == null ? null : ofWorkspace.get(subject);
  }

  public @Nullable Archive findByName(String name) {
    String[] words = name.split("/", -1);
    Archive archive =
        switch (words.length) {
          case 2 -> group(words[1]);
          case 3 -> documents(words[1], words[2]);
          default -> null;
        };
    return archive != null && archive.name().equals(name) ? archive : null;
  }

  /** By name. */
  public Collection<ArchivedGroup> groups() {
    return groups.values();
  }

  Collection<ArchivedGroup> groupsWithPrefix(String prefix) {
    return groups.subMap(prefix, prefix + Character.MAX_VALUE).values();
  }

  /** The archives that may have orders of a basket. */
  List<ArchivedGroup> findByBasket(String basket) {
    List<ArchivedGroup> candidates = groupsByBasket.get(ArchivedGroup.basketHash(basket));
    return candidates == null ? List.of() : candidates;
  }

  /** The archives that may have documents whose names begin with a text. */
  List<ArchivedDocuments> findByDocumentPrefix(String workspace, String beginning) {
    String prefix = ArchiveDocuments.prefixOf(beginning);
    TreeMap<String, ArchivedDocuments> ofWorkspace = documents.get(workspace);
    if (ofWorkspace == null || (!prefix.isEmpty() && !archivesByPrefix.containsKey(prefix))) {
      return List.of();
    }
    if (prefix.isEmpty()) {
      return List.copyOf(ofWorkspace.values());
    }
    String subject = ArchiveDocuments.subjectOf(beginning);
    boolean whole = beginning.length() > prefix.length() + subject.length();
    // A final dot may be the first half of the part mark.
    String first = whole || !subject.endsWith(".") ? subject : subject.replaceFirst(".$", "");
    String last = whole ? subject : subject + Character.MAX_VALUE;
    return ofWorkspace.subMap(first, true, last, true).values().stream()
        .filter(archive -> archive.documentsIn(prefix) > 0)
        .toList();
  }

  /** Groups by name, then documents by workspace and subject. */
  List<Archive> all() {
    List<Archive> archives = new ArrayList<>(groups.values());
    documents.values().forEach(ofWorkspace -> archives.addAll(ofWorkspace.values()));
    return archives;
  }

  ShardView.ArchiveTotals totals() {
    return new ShardView.ArchiveTotals(size, groupByEvent.size(), orders);
  }

  void add(Archive archive) {
    hash.add(hashTerm(archive));
    size++;
    switch (archive) {
      case ArchivedGroup group -> {
        groups.put(group.group(), group);
        orders += group.orders();
        group.events().forEach(event -> groupByEvent.put(event.number(), group));
        List<ArchivedGroup> singleton = List.of(group);
        for (int basket : group.baskets()) {
          List<ArchivedGroup> others = groupsByBasket.get(basket);
          groupsByBasket.put(
              basket,
              others == null
                  ? singleton
                  : Stream.concat(others.stream(), singleton.stream()).toList());
        }
      }
      case ArchivedDocuments stored -> {
        documents
            .computeIfAbsent(stored.workspace(), _ -> new TreeMap<>())
            .put(stored.subject(), stored);
        stored.prefixes().forEach(prefix -> archivesByPrefix.merge(prefix.name(), 1, Integer::sum));
      }
    }
  }

  void remove(Archive archive) {
    hash.remove(hashTerm(archive));
    size--;
    switch (archive) {
      case ArchivedGroup group -> {
        groups.remove(group.group());
        orders -= group.orders();
        group.events().forEach(event -> groupByEvent.remove(event.number()));
        for (int basket : group.baskets()) {
          List<ArchivedGroup> others = new ArrayList<>(groupsByBasket.remove(basket));
          others.removeIf(other -> other.group().equals(group.group()));
          if (!others.isEmpty()) {
            groupsByBasket.put(basket, List.copyOf(others));
          }
        }
      }
      case ArchivedDocuments stored -> {
        Objects.requireNonNull(documents.get(stored.workspace())).remove(stored.subject());
        for (ArchivedDocuments.Prefix prefix : stored.prefixes()) {
          archivesByPrefix.computeIfPresent(
              prefix.name(), (_, count) -> count == 1 ? null : count - 1);
        }
      }
    }
  }

  long sumHashTerms() {
    return all().stream().mapToLong(ArchiveTable::hashTerm).sum();
  }

  private static long hashTerm(Archive archive) {
    long term = StateHash.fold(ARCHIVE, StateHash.of(archive.name()));
    term = StateHash.fold(term, archive.contentHash());
    switch (archive) {
      case ArchivedGroup group -> {
        term = StateHash.fold(StateHash.fold(term, group.ordersHash()), group.orders());
        term = StateHash.fold(term, group.firstOrderWallMillis());
        term = StateHash.fold(term, group.lastOrderWallMillis());
        for (ArchivedGroup.Event event : group.events()) {
          term = StateHash.fold(StateHash.fold(term, event.number()), event.chartVersion());
          for (String text : List.of(event.workspace(), event.key(), event.name(), event.chart())) {
            term = StateHash.fold(term, StateHash.of(text));
          }
        }
        for (int basket : group.baskets()) {
          term = StateHash.fold(term, basket);
        }
      }
      case ArchivedDocuments stored -> {
        term = StateHash.fold(term, stored.highestRevision());
        for (ArchivedDocuments.Prefix prefix : stored.prefixes()) {
          term = StateHash.fold(term, StateHash.of(prefix.name()));
          term = StateHash.fold(term, prefix.documents());
        }
      }
    }
    return StateHash.mix(term);
  }
}
