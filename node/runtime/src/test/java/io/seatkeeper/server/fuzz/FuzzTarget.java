package io.seatkeeper.server.fuzz;

import io.seatkeeper.replication.audit.AuditFuzz;
import io.seatkeeper.replication.cluster.PeerFuzz;
import io.seatkeeper.replication.entry.EntryFuzz;
import io.seatkeeper.replication.storage.LogFileFuzz;
import io.seatkeeper.server.config.ConfigurationFuzz;
import java.util.List;

/**
 * Something that reads bytes from outside.
 *
 * @param reader the class with {@code fuzzerTestOneInput}, as Jazzer calls it
 * @param input the same method
 * @param seeds sound bytes, from which fuzzing begins
 */
record FuzzTarget(Class<?> reader, Input input, List<byte[]> seeds) {
  /** Takes any bytes; throws when something is wrong with how they are read. */
  @FunctionalInterface
  interface Input {
    void take(byte[] bytes) throws Exception;
  }

  static List<FuzzTarget> all() {
    return List.of(
        new FuzzTarget(BodyFuzz.class, BodyFuzz::fuzzerTestOneInput, BodyFuzz.seeds()),
        new FuzzTarget(SeatsioFuzz.class, SeatsioFuzz::fuzzerTestOneInput, SeatsioFuzz.seeds()),
        new FuzzTarget(PretixFuzz.class, PretixFuzz::fuzzerTestOneInput, PretixFuzz.seeds()),
        new FuzzTarget(
            SeatkeeperFuzz.class, SeatkeeperFuzz::fuzzerTestOneInput, SeatkeeperFuzz.seeds()),
        new FuzzTarget(TokenFuzz.class, TokenFuzz::fuzzerTestOneInput, TokenFuzz.seeds()),
        new FuzzTarget(
            ConfigurationFuzz.class,
            ConfigurationFuzz::fuzzerTestOneInput,
            ConfigurationFuzz.seeds()),
        new FuzzTarget(EntryFuzz.class, EntryFuzz::fuzzerTestOneInput, EntryFuzz.seeds()),
        new FuzzTarget(LogFileFuzz.class, LogFileFuzz::fuzzerTestOneInput, LogFileFuzz.seeds()),
        new FuzzTarget(PeerFuzz.class, PeerFuzz::fuzzerTestOneInput, PeerFuzz.seeds()),
        new FuzzTarget(AuditFuzz.class, AuditFuzz::fuzzerTestOneInput, AuditFuzz.seeds()),
        new FuzzTarget(CommandFuzz.class, CommandFuzz::fuzzerTestOneInput, CommandFuzz.seeds()),
        new FuzzTarget(AnswerFuzz.class, AnswerFuzz::fuzzerTestOneInput, AnswerFuzz.seeds()),
        new FuzzTarget(SnapshotFuzz.class, SnapshotFuzz::fuzzerTestOneInput, SnapshotFuzz.seeds()),
        new FuzzTarget(VenueFuzz.class, VenueFuzz::fuzzerTestOneInput, VenueFuzz.seeds()),
        new FuzzTarget(GroupFuzz.class, GroupFuzz::fuzzerTestOneInput, GroupFuzz.seeds()));
  }

  /** All of them in one. */
  static FuzzTarget every() {
    return new FuzzTarget(
        EveryReaderFuzz.class, EveryReaderFuzz::fuzzerTestOneInput, EveryReaderFuzz.seeds());
  }

  String name() {
    return reader.getSimpleName();
  }

  @Override
  public String toString() {
    return name();
  }
}
