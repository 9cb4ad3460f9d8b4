package io.seatkeeper.testsupport.incremental;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.testsupport.incremental.IncrementalSourceSet.CompilationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits small sources, as people do, and looks which of them the next run compiles. */
class IncrementalSourceSetTest {
  @TempDir private Path folder;
  private IncrementalSourceSet lower;
  private IncrementalSourceSet upper;

  @BeforeEach
  void writeSources() throws Exception {
    lower = folder("lower", List.of());
    upper = folder("upper", List.of(lower.classes()));
    write(lower, "Seat", "public class Seat { public int row() { return 1; } }");
    write(lower, "Chair", "public class Chair extends Seat {}");
    write(lower, "Most", "public class Most { public static final int SEATS = 5; }");
    write(lower, "Alone", "class Alone { int seats = Most.SEATS; }");
    write(upper, "Usher", "class Usher { int find(Chair chair) { return chair.row(); } }");
    write(upper, "Porter", "class Porter { int count() { return Most.SEATS; } }");
    write(upper, "Idle", "class Idle {}");
    assertThat(compile()).isEqualTo(7);
  }

  @Test
  void shouldCompileNothingWhenNothingHasChanged() throws Exception {
    assertThat(compile()).isZero();
  }

  @Test
  void shouldCompileOneSourceWhenOthersCannotSeeTheChange() throws Exception {
    write(lower, "Seat", "public class Seat { public int row() { return 20; } }");

    assertThat(compile()).isEqualTo(1);
  }

  @Test
  void shouldRejectUsersOfAnInheritedMethodThatIsGone() throws Exception {
    write(lower, "Seat", "public class Seat { public int line() { return 1; } }");

    assertThatThrownBy(this::compile)
        .isInstanceOf(CompilationException.class)
        .hasMessageContainingAll("Usher.java:2", "row()");
  }

  @Test
  void shouldKeepRejectingBrokenUsersUntilTheyAreFixed() throws Exception {
    write(lower, "Seat", "public class Seat { public int line() { return 1; } }");
    assertThatThrownBy(this::compile).isInstanceOf(CompilationException.class);

    assertThatThrownBy(this::compile).isInstanceOf(CompilationException.class);

    write(upper, "Usher", "class Usher { int find(Chair chair) { return chair.line(); } }");
    assertThat(compile()).isEqualTo(1);
  }

  @Test
  void shouldCompileUsersOfAConstantThatIsDifferent() throws Exception {
    write(lower, "Most", "public class Most { public static final int SEATS = 60; }");

    assertThat(compile()).as("Most, Alone and Porter").isEqualTo(3);
  }

  @Test
  void shouldRejectUsersOfASourceThatIsGone() throws Exception {
    Files.delete(source(lower, "Most"));

    assertThatThrownBy(this::compile)
        .isInstanceOf(CompilationException.class)
        .hasMessageContainingAll("Alone.java", "Most");
  }

  @Test
  void shouldTakeAwayTheClassesOfASourceThatIsGone() throws Exception {
    write(upper, "Idle", "class Idle { class Nested {} }");
    compile();
    assertThat(upper.classes().resolve("io/seatkeeper/small/Idle$Nested.class")).exists();

    Files.delete(source(upper, "Idle"));
    compile();

    assertThat(upper.classes().resolve("io/seatkeeper/small"))
        .isDirectoryNotContaining("glob:**Idle*");
  }

  @Test
  void shouldRejectUsersOfANestedClassThatIsGone() throws Exception {
    write(
        lower,
        "Seat",
        "public class Seat { public static class Row {} public int row() { return 1; } }");
    write(upper, "Idle", "class Idle { Object row = new Seat.Row(); }");
    compile();

    write(lower, "Seat", "public class Seat { public int row() { return 1; } }");

    assertThatThrownBy(this::compile)
        .isInstanceOf(CompilationException.class)
        .hasMessageContainingAll("Idle.java", "Row");
  }

  @Test
  void shouldRejectASwitchThatIsNoLongerExhaustive() throws Exception {
    write(lower, "Kind", "public enum Kind { SEAT }");
    write(
        upper,
        "Idle",
        "class Idle { int of(Kind kind) { return switch (kind) { case SEAT -> 1; }; } }");
    compile();

    write(lower, "Kind", "public enum Kind { SEAT, TABLE }");

    assertThatThrownBy(this::compile)
        .isInstanceOf(CompilationException.class)
        .hasMessageContainingAll("Idle.java", "switch");
  }

  @Test
  void shouldRejectIndirectUsersOfATypeThatLostItsSupertype() throws Exception {
    write(
        lower,
        "Row",
        "public class Row { public static java.util.List<Chair> all() { return null; } }");
    write(
        upper,
        "Idle",
        "class Idle { void on(java.util.List<? extends Seat> s) {} void go() { on(Row.all()); } }");
    compile();

    write(lower, "Chair", "public class Chair { public int row() { return 1; } }");

    assertThatThrownBy(this::compile)
        .isInstanceOf(CompilationException.class)
        .hasMessageContaining("Idle.java");
  }

  private int compile() throws IOException, CompilationException {
    IncrementalSourceSet.CompileResult below = lower.compile(Map.of(), "");
    return below.sources() + upper.compile(below.abis(), "").sources();
  }

  private IncrementalSourceSet folder(String name, List<Path> libraries) {
    Path root = folder.resolve(name);
    return new IncrementalSourceSet(
        List.of(root.resolve("src")), root.resolve("classes"), root.resolve("work"), libraries);
  }

  private static void write(IncrementalSourceSet to, String type, String text) throws IOException {
    Path file = source(to, type);
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, "package io.seatkeeper.small;\n" + text + "\n");
  }

  private static Path source(IncrementalSourceSet folder, String type) {
    return folder.roots().getFirst().resolve("io/seatkeeper/small").resolve(type + ".java");
  }
}
