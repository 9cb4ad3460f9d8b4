package io.seatkeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node reads time only from its time source, and schedules work only on its scheduler. */
class TimeRulesTest {
  private static final List<String> MODULES = List.of("engine/replication", "node");
  private static final String TIME_PACKAGE = "replication/time/";

  private static final Pattern SYSTEM_CLOCK =
      Pattern.compile(
          "System(?:\\.|::)(?:nanoTime|currentTimeMillis)"
              + "|\\b(?:Instant|Year\\w*|MonthDay|(?:Local|Zoned|Offset)\\w+)(?:\\.now\\(|::now)"
              + "|\\b(?:Clock|InstantSource)(?:\\.|::)(?:system|tick)"
              + "|new Date\\(\\)|Calendar\\.getInstance"
              + "|\\b(?:Thread|[A-Z]*SECONDS|MINUTES|HOURS)(?:\\.|::)sleep"
              + "|ScheduledExecutor|ScheduledThreadPool|delayedExecutor|java\\.util\\.Timer");

  private static final Pattern REAL_TIME = Pattern.compile("TimeSource\\.SYSTEM\\b");

  /** They choose the time source of a node, a gateway or a command. */
  private static final Set<String> COMPOSITION_ROOTS =
      Set.of(
          "AdminCommand",
          "Configuration",
          "ClusterAutoJoinCommand",
          "GatewayServer",
          "FatalExit",
          "LocalNodeClient",
          "NodeConfig",
          "ClusterUpgradeTarget",
          "RestoreCommand",
          "ProcessSupervisor",
          "TestProvider");

  /** They measure or wait for sockets, disks and threads, which no advance of time speeds up. */
  private static final Set<String> REAL_TIME_WAITS =
      Set.of(
          "ShardAuditLogs",
          "PeerConnection",
          "HungDiskDetector",
          "LogReplicator",
          "PortReleaseWaiter",
          "EventLoopMailbox",
          "ProgressWatchdog",
          "SeedDifficulty",
          "Threads");

  /** Their times are compared with the machine's: by TLS, a trace collector, or in a file name. */
  private static final Set<String> MACHINE_TIMES =
      Set.of("TruncatedLogTailArchive", "RetiredNodeData", "PeerCertificates", "Tracing");

  @Test
  void shouldReadNoSystemClockOutsideTheTimePackage() throws IOException {
    assertThat(classesWith(SYSTEM_CLOCK)).isEmpty();
  }

  @Test
  void shouldUseRealTimeOnlyInApprovedClasses() throws IOException {
    Set<String> decided = new TreeSet<>(COMPOSITION_ROOTS);
    decided.addAll(REAL_TIME_WAITS);
    decided.addAll(MACHINE_TIMES);

    assertThat(classesWith(REAL_TIME)).containsExactlyElementsOf(decided);
  }

  @Test
  void shouldKeepTheEventLoopsClockInTheHttpServer() throws IOException {
    Pattern elsewhere =
        Pattern.compile(
            "(?s)\\Apackage"
                + " io\\.seatkeeper\\.server\\."
                + "(?!requests;|pipeline;|overload;|listener;|http;|gateway;)"
                + ".*EventLoopMailbox(?:\\.|::)nanos");

    assertThat(classesWith(elsewhere)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "System.nanoTime()",
        "System::currentTimeMillis",
        "Instant.now()",
        "LocalDate.now(zone)",
        "Clock.systemUTC()",
        "InstantSource.system()",
        "Thread.sleep(5)",
        "TimeUnit.MILLISECONDS.sleep(5)",
        "Executors.newSingleThreadScheduledExecutor()"
      })
  void shouldRecogniseTheSystemClock(String expression) {
    assertThat(expression).containsPattern(SYSTEM_CLOCK);
  }

  private static Set<String> classesWith(Pattern pattern) throws IOException {
    Set<String> classNames = new TreeSet<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Repository.mainSources(module).stream()) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (!file.toString().contains(TIME_PACKAGE)
              && pattern.matcher(Files.readString(file)).find()) {
            classNames.add(String.valueOf(file.getFileName()).replace(".java", ""));
          }
        }
      }
    }
    return classNames;
  }
}
