package io.seatkeeper.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.log.ChangeJournal.Cursor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeJournalTest {
  private final ChangeJournal<Integer> journal = new ChangeJournal<>();
  private final Cursor start = journal.changesAfter(null).next();

  @Test
  void shouldListTheKeysAfterACursorInOrder() {
    journal.add(1);
    Cursor cursor = journal.changesAfter(start).next();
    journal.add(2);
    journal.add(3);

    assertThat(journal.changesAfter(cursor).keys()).containsExactly(2, 3);
  }

  @Test
  void shouldListAsManyChangesAsItsCapacity() {
    IntStream.range(0, ChangeJournal.CAPACITY).forEach(journal::add);

    assertThat(journal.changesAfter(start).keys()).hasSize(ChangeJournal.CAPACITY).startsWith(0);
  }

  @Test
  void shouldReportChangesThatItNoLongerHas() {
    IntStream.rangeClosed(0, ChangeJournal.CAPACITY).forEach(journal::add);

    assertThat(journal.changesAfter(start).keys()).isNull();
  }

  @Test
  void shouldNotAcceptTheCursorOfAnotherJournal() {
    assertThat(new ChangeJournal<Integer>().changesAfter(start).keys()).isNull();
  }
}
