package io.seatkeeper.replication.personaldata;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

final class PersonalDataTableTest {
  private final PersonalDataTable table = new PersonalDataTable();
  private final TreeMap<Name, PersonalDataRecord> model = new TreeMap<>();

  @RepeatedTest(10)
  void shouldAgreeWithASortedMap(RepetitionInfo repetition) {
    long seed = TestSeed.of(repetition);
    Random random = new Random(seed);
    for (int now = 1; now <= 1_000; now++) {
      Name name =
          new Name(
              "w" + random.nextInt(2),
              random.nextBoolean() ? "order" : "unsent",
              Integer.toString(random.nextInt(40), 4));
      switch (random.nextInt(10)) {
        case 0 -> assertThat(table.remove(name)).isEqualTo(model.remove(name) != null);
        case 1 -> expire(now);
        case 2 -> assertThat(scan(name)).as("seed %d", seed).isEqualTo(scanModel(name));
        // Records that are stored together share their revision, and often their end.
        default -> put(name, now / 5, (now + random.nextInt(300)) / 100 * 100L);
      }
      assertThat(table.get(name)).as("seed %d", seed).isEqualTo(model.get(name));
      assertThat(table.size()).as("seed %d", seed).isEqualTo(model.size());
    }
    assertThat(table.all()).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(model.values());
  }

  private void put(Name name, long revision, long end) {
    PersonalDataRecord record =
        new PersonalDataRecord(
            name.workspace(), name.kind(), name.key(), revision, end, Bytes.copyOf(new byte[1]));
    table.put(record);
    model.put(name, record);
  }

  private void expire(long now) {
    table.removeExpired(now, false);
    model.values().removeIf(record -> record.endsWallMillis() <= now);
  }

  private List<PersonalDataRecord> scan(Name prefix) {
    return table.withKeyPrefix(prefix.workspace(), prefix.kind(), prefix.key());
  }

  private List<PersonalDataRecord> scanModel(Name prefix) {
    return model.values().stream()
        .filter(record -> record.workspace().equals(prefix.workspace()))
        .filter(record -> record.kind().equals(prefix.kind()))
        .filter(record -> record.key().startsWith(prefix.key()))
        .toList();
  }
}
