package io.seatkeeper.testbed.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LinearizabilityCheckerTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("io.seatkeeper.testbed.history.BadHistories#notLinearizable")
  void shouldRejectANonLinearizableHistory(Case bad) throws Exception {
    LinearizabilityResult verdict = check(bad.history());

    assertThat(verdict.linearizable()).isFalse();
    assertThat(verdict.undecided()).isZero();
    assertThat(String.join("\n", verdict.clashes())).contains(bad.facts());
  }

  @ParameterizedTest
  @MethodSource("io.seatkeeper.testbed.history.BadHistories#brokenSessions")
  void shouldRejectAHistoryThatBreaksSessionGuarantees(Case bad) throws Exception {
    LinearizabilityResult verdict = check(bad.history());

    assertThat(verdict.linearizable()).isTrue();
    assertThat(verdict.sessionsHold()).isFalse();
    assertThat(String.join("\n", verdict.clashes())).contains(bad.facts());
  }

  @ParameterizedTest
  @MethodSource("io.seatkeeper.testbed.history.GoodHistories#all")
  void shouldAcceptAValidHistory(Case good) throws Exception {
    LinearizabilityResult verdict = check(good.history());

    assertThat(verdict.clashes()).isEmpty();
    assertThat(verdict.ok()).isTrue();
  }

  @Test
  void shouldReportUndecidedHistories() throws Exception {
    HistoryBuilder history =
        new HistoryBuilder().held(1, "t1", 10, 20, "A-1").held(2, "t2", 30, 40, "A-1");

    LinearizabilityResult verdict =
        LinearizabilityChecker.check(
            List.of(history.writeTo(folder.resolve("history"))),
            new LinearizationSearch.Bounds(0, 0));

    assertThat(verdict.ok()).isFalse();
    assertThat(verdict.undecided()).isEqualTo(1);
    assertThat(verdict.clashes()).singleElement().asString().contains("A-1: not decided");
  }

  @Test
  void shouldCheckEachFileByItself() throws Exception {
    Path one = new HistoryBuilder().held(1, "t1", 10, 20, "A-1").writeTo(folder.resolve("one"));
    HistoryBuilder bad =
        new HistoryBuilder().held(1, "t1", 10, 20, "A-1").held(2, "t2", 30, 40, "A-1");
    Path other = bad.writeTo(folder.resolve("other"));

    LinearizabilityResult verdict = LinearizabilityChecker.check(List.of(one, other));

    assertThat(verdict.operations()).isEqualTo(3);
    assertThat(verdict.objects()).isEqualTo(2);
    assertThat(verdict.clashes()).singleElement().asString().startsWith("other, A-1:");
  }

  @Test
  void shouldRejectAFileThatIsCutOffInALine() throws Exception {
    String text = new HistoryBuilder().held(1, "t1", 10, 20, "A-1").text();
    Path file = Files.writeString(folder.resolve("cut"), text.substring(0, text.length() - 40));

    assertThatExceptionOfType(HistoryException.class)
        .isThrownBy(() -> LinearizabilityChecker.check(List.of(file)))
        .withMessageContaining("cut off in the middle of line 2");
  }

  @Test
  void shouldRejectAFileWithoutItsLastLine() throws Exception {
    String text = new HistoryBuilder().held(1, "t1", 10, 20, "A-1").text();
    Path file =
        Files.writeString(folder.resolve("cut"), text.substring(0, text.indexOf("{\"end\"")));

    assertThatExceptionOfType(HistoryException.class)
        .isThrownBy(() -> LinearizabilityChecker.check(List.of(file)))
        .withMessageContaining("ends after line 2 without its last line");
  }

  @Test
  void shouldRejectAnotherFormat() throws Exception {
    Path file = Files.writeString(folder.resolve("old"), "{\"history\":1}\n");

    assertThatExceptionOfType(HistoryException.class)
        .isThrownBy(() -> LinearizabilityChecker.check(List.of(file)))
        .withMessageContaining("not a history of format 2");
  }

  @Test
  void shouldNameAMalformedLine() throws Exception {
    Path file =
        new HistoryBuilder()
            .held(1, "t1", 10, 20, "A-1")
            .with("outcome", "maybe")
            .writeTo(folder.resolve("odd"));

    assertThatExceptionOfType(HistoryException.class)
        .isThrownBy(() -> LinearizabilityChecker.check(List.of(file)))
        .withMessageContaining("line 2")
        .withMessageContaining("'maybe'");
  }

  private LinearizabilityResult check(HistoryBuilder history) throws Exception {
    return LinearizabilityChecker.check(List.of(history.writeTo(folder.resolve("history"))));
  }
}
