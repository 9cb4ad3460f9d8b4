package io.seatkeeper.replication.personaldata;

/** How far a log of personal data is with what it has to forget. */
public final class Forgetting {
  private Forgetting() {}

  /** Whether the log has told every node to clean its disk of all that was changed so far. */
  public static boolean isToldOfAll(PersonalDataLog people) {
    return people.read(PersonalDataView::dirtySinceWallMillis) == 0;
  }
}
