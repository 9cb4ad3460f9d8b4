package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.problem.ProblemException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the queued emails to buyers and the results of finished ones. An email is queued and
 * finished together with a note on its buyer, so none is lost and none is queued twice.
 *
 * <p>Not for event loops. Methods throw like those of {@link PersonalDataStore}.
 */
public final class MailOutbox {

  public static final PersonalDataKind<QueuedEmail> UNSENT =
      new PersonalDataKind<>(
          "mail", QueuedEmail.class, RecordGroup.inKey(2, 3), Location.CELL, OnGoLive.SKIP_SALES);

  private final TimeSource time;
  private final PersonalDataStore personalData;

  public MailOutbox(PersonalDataStore personalData, TimeSource time) {
    this.time = time;
    this.personalData = personalData;
  }

  /**
   * A queued email.
   *
   * @param group the placement group of its order
   * @param revision the revision of its record
   */
  @io.avaje.jsonb.Json
  public record Waiting(String workspace, String group, long revision, QueuedEmail mail) {}

  /** Whether this node is the one that sends the queued emails. */
  public boolean isCoordinator() {
    return personalData.isLeader();
  }

  public UndeliveredMails undelivered() {
    return new UndeliveredMails(personalData, time);
  }

  /** The queued emails of a workspace, which are decoded as the stream is read. */
  public Stream<Waiting> queuedMails(String workspace) {
    return personalData.scan(workspace, UNSENT, "").stream()
        .map(record -> parseQueued(workspace, record));
  }

  private static Waiting parseQueued(String workspace, PersonalDataRecord record) {
    String[] key = record.key().split("/", 3);
    return new Waiting(workspace, key[2], record.revision(), UNSENT.parse(record));
  }

  private static String key(String kind, String order, String group) {
    return kind + "/" + order + "/" + group;
  }

  /**
   * Emails for one buyer; only their kinds and numbers count.
   *
   * @param stored the buyer as last read
   */
  public record Addition(String workspace, StoredBuyer stored, List<BuyerMail> mails) {
    /**
     * @param number tells it from other mails of the kind
     */
    public Addition(String workspace, StoredBuyer stored, String kind, long number) {
      this(workspace, stored, List.of(new BuyerMail(kind, number, MailState.WAITING, "", "")));
    }
  }

  /**
   * Queues the failed emails of these buyers again.
   *
   * @return false when one of them was changed meanwhile, and nothing was done
   */
  public boolean requeueFailed(String workspace, List<StoredBuyer> buyers)
      throws InterruptedException {
    return enqueue(
        buyers.stream()
            .map(record -> new Addition(workspace, record, record.buyer().failedMails()))
            .toList());
  }

  /**
   * Queues emails to different buyers in one log entry.
   *
   * @return false when one of them was changed meanwhile, and nothing was done
   */
  public boolean enqueue(List<Addition> additions) throws InterruptedException {
    Instant now = time.instant();
    List<PersonalDataChange> changes = new ArrayList<>();
    for (Addition addition : additions) {
      StoredBuyer record = addition.stored;
      Buyer buyer = record.buyer();
      for (BuyerMail mail : addition.mails) {
        buyer =
            buyer.withMailResult(
                new BuyerMail(mail.kind(), mail.number(), MailState.WAITING, now.toString(), ""),
                null);
        QueuedEmail email =
            new QueuedEmail(
                buyer.event(),
                buyer.order(),
                mail.kind(),
                mail.number(),
                now.toEpochMilli(),
                false);
        changes.add(
            enqueueChange(addition.workspace, record.group(), email, record.endsWallMillis()));
      }
      changes.add(PersonalDataStore.replaceBuyerChange(addition.workspace, record, buyer));
    }
    return tryApply(changes);
  }

  /**
   * Records why an email is still queued. A concurrent change of its buyer wins; the reason is then
   * recorded after the next attempt.
   */
  public void recordDeferral(Waiting waiting, String reason) throws InterruptedException {
    QueuedEmail mail = waiting.mail;
    StoredBuyer record = personalData.buyer(waiting.workspace, waiting.group, mail.order());
    String since = Instant.ofEpochMilli(mail.since()).toString();
    BuyerMail put = new BuyerMail(mail.kind(), mail.number(), MailState.WAITING, since, reason);
    if (record != null && !record.buyer().mails().contains(put) && isStillQueued(waiting)) {
      var _ =
          tryApply(
              List.of(
                  PersonalDataStore.replaceBuyerChange(
                      waiting.workspace, record, record.buyer().withMailResult(put, null))));
    }
  }

  /**
   * The delivery result of an email.
   *
   * @param state any but {@link MailState#WAITING}
   * @param notifiedState the order state that it reported; null for none
   */
  public record Result(
      Waiting waiting,
      String address,
      MailState state,
      String reason,
      @Nullable NotifiedState notifiedState) {}

  /** Records the results of emails about different orders, and takes them out of the queue. */
  public void recordResults(List<Result> results) throws InterruptedException {
    String now = time.instant().toString();
    boolean done = false;
    while (!done) {
      List<PersonalDataChange> changes = new ArrayList<>();
      for (Result result : results) {
        // An email that outlasts the start of a move is sent again, rather than block all others.
        if (!personalData.fences().isFenced(result.waiting.group)) {
          changes.addAll(changesForResult(result, now));
        }
      }
      done = tryApply(changes);
    }
  }

  private List<PersonalDataChange> changesForResult(Result result, String now) {
    Waiting waiting = result.waiting;
    PersonalDataRecord record = personalData.record(waiting.workspace, UNSENT, keyOf(waiting));
    if (record == null || record.revision() != waiting.revision) {
      return List.of();
    }
    QueuedEmail mail = waiting.mail;
    BuyerMail became = new BuyerMail(mail.kind(), mail.number(), result.state, now, result.reason);
    StoredBuyer storedBuyer = personalData.buyer(waiting.workspace, waiting.group, mail.order());
    if (storedBuyer == null) {
      List<PersonalDataChange> changes = new ArrayList<>(List.of(dequeueChange(waiting)));
      // A buyer without a record was erased, and must not come back as a failure.
      if (mail.kind().startsWith(QueuedEmail.TO_CONTACT)) {
        var failure = new UndeliveredMails.Failure(result.address, became, waiting.group, mail);
        changes.addAll(
            undelivered()
                .changesForResult(
                    waiting.workspace,
                    UndeliveredMails.keyPrefix(waiting.group, mail.order()) + mail.kind(),
                    failure,
                    record.endsWallMillis()));
      }
      return changes;
    }
    if (!result.address.isEmpty() && !result.address.equalsIgnoreCase(storedBuyer.buyer().mail())) {
      // The address was corrected meanwhile, and the new one has not had this email.
      return List.of(dequeueChange(waiting));
    }
    return List.of(
        PersonalDataStore.replaceBuyerChange(
            waiting.workspace,
            storedBuyer,
            storedBuyer.buyer().withMailResult(became, result.notifiedState)),
        dequeueChange(waiting));
  }

  /**
   * Removes emails, sent or queued, so that others of their kinds can be queued.
   *
   * @param state the buyer's notified state without them
   * @return false if the buyer was changed concurrently, and nothing was done
   */
  public boolean removeMails(
      String workspace, StoredBuyer record, List<BuyerMail> mails, @Nullable NotifiedState state)
      throws InterruptedException {
    List<PersonalDataChange> changes = new ArrayList<>();
    changes.add(
        PersonalDataStore.replaceBuyerChange(
            workspace, record, record.buyer().withoutMails(mails, state)));
    for (BuyerMail mail : mails) {
      String key = key(mail.kind(), record.buyer().order(), record.group());
      changes.add(UNSENT.erase(workspace, key));
    }
    return tryApply(changes);
  }

  /** The change that queues an email, in place of the one with its kind and subject. */
  public static PersonalDataChange enqueueChange(
      String workspace, String group, QueuedEmail mail, long endsWallMillis) {
    return UNSENT.put(
        workspace,
        key(mail.kind(), mail.order(), group),
        PersonalDataChange.ANY_REVISION,
        endsWallMillis,
        mail);
  }

  /** Whether an email of a kind about a subject has not been sent yet. */
  public boolean isQueued(String workspace, String group, String kind, String subject) {
    return personalData.record(workspace, UNSENT, key(kind, subject, group)) != null;
  }

  /** Whether it is still queued, and has not been replaced by another of its kind. */
  public boolean isStillQueued(Waiting waiting) {
    PersonalDataRecord record = personalData.record(waiting.workspace, UNSENT, keyOf(waiting));
    return record != null && record.revision() == waiting.revision;
  }

  private static PersonalDataChange dequeueChange(Waiting waiting) {
    return UNSENT.erase(waiting.workspace, keyOf(waiting), waiting.revision);
  }

  private static String keyOf(Waiting waiting) {
    return key(waiting.mail.kind(), waiting.mail.order(), waiting.group);
  }

  private boolean tryApply(List<PersonalDataChange> changes) throws InterruptedException {
    try {
      personalData.apply(changes);
      return true;
    } catch (ProblemException e) {
      if (e.problem().is(Rejection.PAPER_CHANGED)) {
        return false;
      }
      throw e;
    }
  }
}
