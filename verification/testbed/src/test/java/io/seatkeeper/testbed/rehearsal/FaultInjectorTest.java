package io.seatkeeper.testbed.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultInjectorTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @TempDir private Path folder;
  private FakeStage stage;
  private FaultInjector injector;

  @BeforeEach
  void open() throws IOException {
    stage = new FakeStage(NODES, folder);
    FaultCapabilities faultCapabilities =
        FaultCapabilities.open(
            EnumSet.of(FaultKind.KILL), NODES, node -> folder.resolve(node), folder);
    injector = new FaultInjector(stage, faultCapabilities, new AtomicLong()::incrementAndGet);
  }

  @Test
  void shouldTargetTheLeaderOrAFollowerAsPlanned() throws Exception {
    InjectedFault first = injector.inject(fault(RehearsedFault.Variant.KILLED, true, 1));
    assertThat(first.node()).isEqualTo("n2");
    assertThat(first.wasLeader()).isTrue();
    assertThat(stage.calls).containsExactly("kill n2", "start n2", "whole");

    for (int choice = 0; choice < 20; choice++) {
      InjectedFault other = injector.inject(fault(RehearsedFault.Variant.KILLED, false, choice));
      assertThat(other.node()).isNotEqualTo("n2");
      assertThat(other.wasLeader()).isFalse();
    }
  }

  @Test
  void shouldReplaceANodeThatLostItsData() throws Exception {
    Path data = Files.createDirectories(stage.dataDirectory("n2").resolve("raft"));
    Files.writeString(data.resolve("log"), "something");

    InjectedFault lost = injector.inject(fault(RehearsedFault.Variant.DATA_LOST, true, 1));

    assertThat(stage.calls).containsExactly("kill n2", "join n2", "start n2", "whole");
    assertThat(stage.dataDirectory("n2")).isEmptyDirectory();
    assertThat(lost.kind()).isEqualTo("disk");
    assertThat(lost.recoveredMillis()).isPositive();
  }

  @Test
  void shouldRollADirectoryBackToAnEarlierState() throws Exception {
    Path data = Files.createDirectories(stage.dataDirectory("n2"));
    Files.writeString(data.resolve("log"), "something");

    injector.inject(fault(RehearsedFault.Variant.DATA_RESTORED, true, 1));

    assertThat(stage.calls)
        .containsExactly("kill n2", "start n2", "whole", "kill n2", "start n2", "whole");
    assertThat(data.resolve("log")).hasContent("something");
    assertThat(data.resolveSibling("copy")).doesNotExist();
  }

  @Test
  void shouldReplaceEveryMachineBeforeOneComesAgain() throws Exception {
    for (String node : NODES) {
      Files.createDirectories(stage.dataDirectory(node));
    }
    List<String> befell = new ArrayList<>();
    for (int choice = 0; choice < 2 * NODES.size(); choice++) {
      InjectedFault replaced =
          injector.inject(fault(RehearsedFault.Variant.REPLACED, choice % 2 == 1, choice));
      befell.add(replaced.node());
    }

    assertThat(befell.subList(0, NODES.size())).containsExactlyInAnyOrderElementsOf(NODES);
    assertThat(befell.subList(NODES.size(), befell.size()))
        .containsExactlyInAnyOrderElementsOf(NODES);
  }

  @Test
  void shouldFinishAReplacementOnceAllNodesAreReady() throws Exception {
    Path data = Files.createDirectories(stage.dataDirectory("n2").resolve("raft"));
    Files.writeString(data.resolve("log"), "something");

    injector.inject(fault(RehearsedFault.Variant.REPLACED, true, 1));

    assertThat(stage.calls).containsExactly("kill n2", "enter n2", "start n2", "ready");
    assertThat(stage.dataDirectory("n2")).isEmptyDirectory();
  }

  @Test
  void shouldReportWhenTheClusterDoesNotRecover() throws Exception {
    stage.whole = false;

    assertThat(injector.inject(fault(RehearsedFault.Variant.KILLED, true, 1)).recoveredMillis())
        .isNegative();
  }

  private static RehearsedFault fault(RehearsedFault.Variant way, boolean atLeader, long choice) {
    return new RehearsedFault(way, atLeader, choice, 1, 1);
  }
}
