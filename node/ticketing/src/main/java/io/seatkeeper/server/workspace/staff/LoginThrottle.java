package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores {@link LoginAttempts} in the personal data log, so that neither more nodes nor a restart
 * allow more guesses. Not for event loops.
 *
 * @param key an account's id, or from {@link #keyOfUnknown}
 */
public record LoginThrottle(
    PersonalDataStore personalData, TimeSource time, String workspace, String key) {

  public static final PersonalDataKind<LoginAttempts> KIND =
      new PersonalDataKind<>(
          "logins", LoginAttempts.class, RecordGroup.NONE, Location.CELL, OnGoLive.COPY);

  private static final Duration RETENTION = Duration.ofDays(365);

  /**
   * Addresses without an account must wait too, or the wait would reveal who has one. They share
   * 256 records, so that strangers cannot fill the log.
   */
  static String keyOfUnknown(String mail, WorkspaceView workspace) {
    String secret = HexFormat.of().formatHex(workspace.tokenSecret().toArray());
    return "unknown-"
        + WorkspaceKeys.hash(secret + StaffStore.canonicalAddress(mail)).substring(0, 2);
  }

  long waitMillis(String source) {
    return parse(personalData.record(workspace, KIND, key)).waitMillis(source, time.millis());
  }

  void recordFailure(String source) throws InterruptedException {
    update(attempts -> attempts.afterFailure(source, time.millis()));
  }

  void recordSuccess(String source) throws InterruptedException {
    update(attempts -> attempts.afterSuccess(source, time.millis()));
  }

  /** Guesses of the old password say nothing about the new one. */
  void reset(String source) throws InterruptedException {
    update(attempts ->
        new LoginAttempts(attempts.trusted(), List.of()).afterSuccess(source, time.millis()));
  }

  private void update(UnaryOperator<LoginAttempts> change) throws InterruptedException {
    while (true) {
      PersonalDataRecord record = personalData.record(workspace, KIND, key);
      LoginAttempts before = parse(record);
      LoginAttempts after = change.apply(before);
      long revision = record == null ? 0 : record.revision();
      long ends = time.millis() + RETENTION.toMillis();
      if (after.equals(before)
          || CommandDispatcher.tryRun(
              () -> personalData.store(workspace, KIND, key, revision, ends, after),
              Rejection.PAPER_CHANGED)) {
        return;
      }
      personalData.catchUp(workspace);
    }
  }

  private static LoginAttempts parse(@Nullable PersonalDataRecord record) {
    return record == null ? LoginAttempts.NONE : KIND.parse(record);
  }
}
