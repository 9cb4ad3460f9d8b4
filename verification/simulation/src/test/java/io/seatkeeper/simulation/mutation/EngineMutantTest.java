package io.seatkeeper.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.simulation.mutation.EngineMutant.Edit;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broken engines are made from core's sources as they are now. */
@Tag("integration")
class EngineMutantTest {
  @Test
  void shouldBeFoundByName() {
    assertThat(EngineMutant.named("no-expiry").description()).contains("never end");
    assertThat(EngineMutant.all().stream().map(EngineMutant::name))
        .doesNotHaveDuplicates()
        .hasSizeGreaterThanOrEqualTo(12);
  }

  @Test
  void shouldSayWhichThereAreWhenAnotherIsAskedFor() {
    assertThatThrownBy(() -> EngineMutant.named("good"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no-expiry");
  }

  @Test
  void shouldPutTheFaultyClassesIntoTheirFolder(@TempDir Path folder) {
    Path classes =
        EngineMutant.named("no-expiry")
            .compile(
                EngineMutant.coreSources(), EngineMutant.ownClassPath(), folder.resolve("new"));

    assertThat(classes.resolve("io/seatkeeper/core/engine/DeadlineExpiry.class")).exists();
    assertThat(classes.resolve("io/seatkeeper/core/engine/SeatEngine.class")).doesNotExist();
  }

  @Test
  void shouldRefuseToReplaceWhatIsNotThereExactlyOnce(@TempDir Path folder) {
    Edit twice = new Edit("engine/DeadlineExpiry.java", "tokens.", "");
    Edit never = new Edit("engine/DeadlineExpiry.java", "no such text", "");

    assertThatThrownBy(() -> compile(twice, folder)).hasMessageContaining("occurs twice in");
    assertThatThrownBy(() -> compile(never, folder)).hasMessageContaining("occurs nowhere in");
  }

  @Test
  void shouldSayWhatDoesNotCompile(@TempDir Path folder) {
    Edit wrong = new Edit("engine/DeadlineExpiry.java", "void run() {", "void run() { now();");

    assertThatThrownBy(() -> compile(wrong, folder)).hasMessageContaining("cannot find symbol");
  }

  private static void compile(Edit edit, Path folder) {
    new EngineMutant("wrong", "", 1, List.of(edit))
        .compile(EngineMutant.coreSources(), EngineMutant.ownClassPath(), folder);
  }
}
