package io.seatkeeper.replication.personaldata;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.replication.personaldata.PersonalDataRecord.Name;
import io.seatkeeper.testsupport.TestSeed;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PersonalDataTableTest {
  private static final String ADA = "ada@example.org";
  private static final List<String> ADDRESSES = List.of(ADA, "eva@example.org", "li@example.org");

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
        default -> put(name, now / 5, (now + random.nextInt(300)) / 100 * 100L, content(random));
      }
      String address = ADDRESSES.get(random.nextInt(ADDRESSES.size()));
      assertThat(table.candidatesForAddress(name.workspace(), _ -> true, address))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(modelWithAddress(name.workspace(), address));
      assertThat(table.get(name)).as("seed %d", seed).isEqualTo(model.get(name));
      assertThat(table.size()).as("seed %d", seed).isEqualTo(model.size());
    }
    assertThat(table.all()).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(model.values());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'mail':' Ada@Example.ORG '}",
        "{ 'mail' :\n 'ada@example.org' }",
        "{'mail':'\\u0041da@example.org\\t'}",
        "{'name':'Ada\tLovelace','mail':'ada@example.org'}",
        "{'name':'mail','mail':'ada@example.org'}",
        "{'name':'\\'mail\\':\\'eva@example.org\\' {[\\\\','mail':'ada@example.org'}",
        "{'mails':[{'mail':'eva@example.org'}],'mail':'ada@example.org'}"
      })
  void shouldFindAnAddressHoweverItIsWritten(String json) {
    put(json.replace('\'', '"').getBytes(UTF_8));

    assertThat(table.candidatesForAddress("w", "order"::equals, ADA)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'values':{'mail':'ada@example.org'}}",
        "{'mail':null,'name':'ada@example.org'}",
        "{'email':'ada@example.org'}",
        "['mail','ada@example.org']"
      })
  void shouldNotMistakeAnotherFieldForTheAddress(String json) {
    put(json.replace('\'', '"').getBytes(UTF_8));

    assertThat(table.candidatesForAddress("w", "order"::equals, ADA)).isEmpty();
  }

  @Test
  void shouldFindAnAddressOnlyInTheWantedKinds() {
    put(content(ADA).toArray());

    assertThat(table.candidatesForAddress("w", "purchase"::equals, ADA)).isEmpty();
  }

  @Test
  void shouldStoreContentThatIsNotJson() {
    byte[] json = "{\"é\":[\"\\\\\"], \"mail\" : \"\\u00e9\\uzzzz\\n\"}".getBytes(UTF_8);

    for (int length = 0; length <= json.length; length++) {
      put(Arrays.copyOf(json, length));
    }

    assertThat(table.totalBytes()).isEqualTo(json.length);
  }

  private static Bytes content(Random random) {
    int choice = random.nextInt(ADDRESSES.size() + 1);
    return content(choice == ADDRESSES.size() ? "" : ADDRESSES.get(choice));
  }

  private static Bytes content(String address) {
    return Bytes.copyOf(("{\"mail\":\"" + address + "\"}").getBytes(UTF_8));
  }

  private List<PersonalDataRecord> modelWithAddress(String workspace, String address) {
    Bytes content = content(address);
    return model.values().stream()
        .filter(record -> record.workspace().equals(workspace) && record.bytes().equals(content))
        .toList();
  }

  private void put(byte[] content) {
    put(new Name("w", "order", "key"), 1, Long.MAX_VALUE, Bytes.copyOf(content));
  }

  private void put(Name name, long revision, long end, Bytes content) {
    PersonalDataRecord record =
        new PersonalDataRecord(name.workspace(), name.kind(), name.key(), revision, end, content);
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
