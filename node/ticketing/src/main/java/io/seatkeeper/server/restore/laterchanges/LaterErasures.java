package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.personaldata.buyers.ErasedRecords;
import io.seatkeeper.server.personaldata.store.Erasure;
import io.seatkeeper.server.personaldata.store.KeptInvoice;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Repeats the erasures that other backups record, and the restored one lacks (ADR 0081). Record
 * names are unique to an installation, so the backups of others change nothing.
 */
public final class LaterErasures {
  private static final String AWAITS_CELL =
      "Some invoices' recipients were erased after the backup. That is repeated once this cell"
          + " reaches another. If none is left, repeat it yourself.";

  private final List<Source> sources = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();

  /**
   * What matters of another backup.
   *
   * @param buyers the names of its buyers' records, which show whose backup it is
   */
  private record Source(
      List<PersonalDataRecord> traces, Map<Name, PersonalDataRecord> invoices, Set<Name> buyers) {}

  /** Takes the erasures of another backup into account. */
  public void add(PersonalDataView other) {
    List<PersonalDataRecord> records = other.all();
    List<PersonalDataRecord> traces = records.stream().filter(Erasure.KIND::matches).toList();
    if (!traces.isEmpty()) {
      sources.add(
          new Source(
              traces,
              byName(records.stream().filter(KeptInvoice.KIND::matches).toList()),
              records.stream()
                  .filter(PersonalDataStore.ORDER::matches)
                  .map(PersonalDataRecord::name)
                  .collect(Collectors.toSet())));
    }
  }

  /** Reports a backup that may record erasures, but could not be read. */
  public void addUnreadable(Path backup, String reason) {
    notices.add(
        "Erasures that only %s records are not repeated where it could not be read: %s"
            .formatted(backup, reason));
  }

  public void repeat(OfflineCluster cluster) throws IOException {
    cluster.notices.addAll(notices);
    if (cluster.personalData().isEmpty()) {
      return;
    }
    // Otherwise the first entry after the start would expire old buyers without a review.
    cluster.apply(
        NodeIdentity.PEOPLE,
        new SwitchFeatureVersion(VersionedFeature.RETENTION_REVIEW.sinceVersion()));
    int erasedCount = 0;
    // A group's home comes first, because only its backup has the invoices.
    for (boolean copies : List.of(false, true)) {
      for (Source source : sources) {
        erasedCount += repeat(cluster, source, copies);
      }
    }
    if (erasedCount > 0) {
      cluster.notices.add(
          "Records that were erased after the backup, and are erased again: " + erasedCount + ".");
    }
  }

  private static int repeat(OfflineCluster cluster, Source source, boolean copies)
      throws IOException {
    Map<Name, PersonalDataRecord> restoredRecords = byName(cluster.personalData());
    List<PersonalDataRecord> traces =
        source.traces.stream()
            .filter(trace -> Erasure.KIND.parse(trace).copy() == copies)
            .filter(
                trace -> Erasure.KIND.parse(trace).isLaterThan(restoredRecords.get(trace.name())))
            .collect(Collectors.toCollection(ArrayList::new));
    if (copies
        && traces.removeIf(trace -> concernsAnInvoice(trace, restoredRecords))
        && !cluster.notices.contains(AWAITS_CELL)) {
      cluster.notices.add(AWAITS_CELL);
    }
    Set<Name> tracedNames =
        traces.stream().map(LaterErasures::erasedName).collect(Collectors.toSet());
    List<Name> erasedNames =
        ErasedRecords.among(restoredRecords.values(), tracedNames).stream()
            .map(PersonalDataRecord::name)
            .sorted()
            .toList();
    if (erasedNames.isEmpty() && Collections.disjoint(source.buyers, restoredRecords.keySet())) {
      return 0;
    }
    for (Name name : erasedNames) {
      cluster.apply(
          NodeIdentity.PEOPLE,
          PersonalDataChange.erase(
                  name.workspace(), name.kind(), name.key(), PersonalDataChange.ANY_REVISION)
              .toCommand());
    }
    Set<Name> presentNames =
        restoredRecords.values().stream().map(Erasure::nameOf).collect(Collectors.toSet());
    // The traces serve the next restore, after their own backup has expired.
    for (PersonalDataRecord trace : traces) {
      Erasure erasure = Erasure.KIND.parse(trace);
      Name name = erasedName(trace);
      store(
          cluster,
          Erasure.KIND.put(
              trace.workspace(),
              trace.key(),
              PersonalDataChange.ANY_REVISION,
              trace.endsWallMillis(),
              erasure.inCell(!copies || presentNames.contains(name))));
      PersonalDataRecord invoice =
          source.invoices.get(new Name(name.workspace(), KeptInvoice.KIND.name(), name.key()));
      if (invoice != null) {
        copy(cluster, invoice);
      }
    }
    return erasedNames.size();
  }

  /**
   * Whether a trace decides on the invoice of a restored recipient. Another cell has no invoice to
   * copy, so the running cell repeats such an erasure, and makes the invoice from the order.
   */
  private static boolean concernsAnInvoice(
      PersonalDataRecord trace, Map<Name, PersonalDataRecord> restoredRecords) {
    Erasure erasure = Erasure.KIND.parse(trace);
    return (erasure.invoiceKept() || erasure.kind().equals(KeptInvoice.KIND.name()))
        && restoredRecords.containsKey(
            new Name(trace.workspace(), ReceiptRecipientStore.KIND.name(), erasure.key()));
  }

  private static Name erasedName(PersonalDataRecord trace) {
    return Erasure.KIND.parse(trace).erasedName(trace.workspace());
  }

  private static void copy(OfflineCluster cluster, PersonalDataRecord record) throws IOException {
    store(
        cluster,
        new PersonalDataChange(
            record.workspace(),
            record.kind(),
            record.key(),
            PersonalDataChange.ANY_REVISION,
            record.endsWallMillis(),
            record.bytes()));
  }

  private static void store(OfflineCluster cluster, PersonalDataChange change) throws IOException {
    if (cluster.tryApply(NodeIdentity.PEOPLE, change.toCommand()) instanceof Rejected) {
      cluster.notices.add(
          "Personal data is at its limit, so invoices of erased buyers may lack their recipients.");
    }
  }

  private static Map<Name, PersonalDataRecord> byName(List<PersonalDataRecord> records) {
    return records.stream().collect(Collectors.toMap(PersonalDataRecord::name, record -> record));
  }
}
