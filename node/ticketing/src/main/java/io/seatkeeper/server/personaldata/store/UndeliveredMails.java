package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** The failed emails to people other than buyers, whose failures are in their own records. */
public record UndeliveredMails(PersonalDataStore personalData, TimeSource time) {

  public static final PersonalDataKind<Failure> KIND =
      new PersonalDataKind<>(
          "undelivered",
          Failure.class,
          RecordGroup.inKey(1, 3),
          Location.CELL,
          OnGoLive.SKIP_SALES);

  private static final Duration RETENTION = Duration.ofDays(30);

  /**
   * One failed email.
   *
   * @param mail its address, by which it is exported and erased
   * @param queued the entry to queue again; null if it had a link that is not stored
   */
  @io.avaje.jsonb.Json
  public record Failure(
      String mail, BuyerMail result, String group, @Nullable QueuedEmail queued) {}

  /**
   * The changes that list a failure, or take an earlier one off the list after any other result.
   *
   * @param endsWallMillis the time at which the address is erased
   */
  public List<PersonalDataChange> changesForResult(
      String workspace, String key, Failure email, long endsWallMillis) {
    if (email.result.isUndelivered()) {
      long ends = Math.min(endsWallMillis, time.millis() + RETENTION.toMillis());
      return List.of(KIND.put(workspace, key, PersonalDataChange.ANY_REVISION, ends, email));
    }
    return personalData.record(workspace, KIND, key) == null
        ? List.of()
        : List.of(KIND.erase(workspace, key));
  }

  /** The changes that erase the failures of a contact, along with its own record. */
  public List<PersonalDataChange> erasureChanges(String workspace, String group, String subject) {
    return personalData.records(workspace, KIND, keyPrefix(group, subject)).stream()
        .map(record -> KIND.erase(workspace, record.key()))
        .toList();
  }

  /** Begins the keys of a contact's failures; the kind of the email follows. */
  static String keyPrefix(String group, String subject) {
    return subject + "/" + group + "/";
  }

  /** Whether the latest email of a kind to a contact has failed. */
  public boolean hasFailed(String workspace, String group, String kind, String subject) {
    return personalData.record(workspace, KIND, keyPrefix(group, subject) + kind) != null;
  }

  public List<Failure> all(String workspace) {
    return personalData.scan(workspace, KIND, "").stream().map(KIND::parse).toList();
  }

  /** Queues all that can be sent again, and returns their number. */
  public int requeue(String workspace) throws InterruptedException {
    List<PersonalDataChange> changes = new ArrayList<>();
    for (PersonalDataRecord record : personalData.scan(workspace, KIND, "")) {
      Failure failure = KIND.parse(record);
      QueuedEmail oldEmail = failure.queued;
      if (oldEmail != null) {
        QueuedEmail newEmail =
            new QueuedEmail(
                oldEmail.event(),
                oldEmail.order(),
                oldEmail.kind(),
                oldEmail.number(),
                time.millis(),
                oldEmail.byStaff());
        changes.add(
            MailOutbox.enqueueChange(workspace, failure.group, newEmail, record.endsWallMillis()));
        changes.add(KIND.erase(workspace, record.key()));
      }
    }
    // An even size keeps each email's two changes together.
    for (List<PersonalDataChange> batch :
        changes.stream().gather(Gatherers.windowFixed(200)).toList()) {
      personalData.apply(batch);
    }
    return changes.size() / 2;
  }
}
