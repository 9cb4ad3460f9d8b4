package io.seatkeeper.server.datakinds;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The declared kinds of stored data. During a rolling upgrade, a node may also meet kinds of a
 * later release: it copies those on going live, and otherwise leaves them alone.
 */
public record DataKinds(List<DocumentKind<?>> documents, List<PersonalDataKind<?>> personalData) {

  public DataKinds {
    documents = List.copyOf(documents);
    personalData = List.copyOf(personalData);
  }

  public List<DocumentKind<?>> filter(Predicate<DocumentKind<?>> condition) {
    return documents.stream().filter(condition).toList();
  }

  /** The kinds that are stored under an event's key, and meet a condition. */
  public List<DocumentKind<?>> ofEventKey(Predicate<DocumentOwner.EventKey> condition) {
    return filter(
        kind -> kind.owner() instanceof DocumentOwner.EventKey owner && condition.test(owner));
  }

  public Optional<DocumentKind<?>> kindOf(String documentName) {
    return documents.stream().filter(kind -> kind.matches(documentName)).findFirst();
  }

  /** Whether a document is an event's, and not merely named like it, as a chart's may be. */
  public boolean belongsToEvent(String documentName, String eventKey) {
    return ArchiveDocuments.subjectOf(documentName).equals(eventKey)
        && kindOf(documentName)
            .filter(kind -> kind.owner() instanceof DocumentOwner.EventKey)
            .isPresent();
  }

  public QuotaClass quotaOf(String documentName) {
    return kindOf(documentName).map(DocumentKind::quota).orElse(QuotaClass.NORMAL);
  }

  public boolean isCopiedOnGoLive(StoredDocument document) {
    return kindOf(document.name()).map(kind -> kind.onGoLive() == OnGoLive.COPY).orElse(true);
  }

  public boolean isCopiedOnGoLive(PersonalDataRecord record) {
    return personalData.stream()
        .filter(kind -> kind.matches(record))
        .allMatch(kind -> kind.onGoLive() == OnGoLive.COPY);
  }

  public boolean isGlobal(String documentName) {
    return kindOf(documentName).filter(kind -> kind.location() == Location.GLOBAL).isPresent();
  }

  /** The placement group of a personal record; null for none. */
  public @Nullable String groupOf(String kind, String key, Bytes content) {
    for (PersonalDataKind<?> dataKind : personalData) {
      if (dataKind.name().equals(kind)) {
        return dataKind.group().of(key, content);
      }
    }
    return null;
  }
}
