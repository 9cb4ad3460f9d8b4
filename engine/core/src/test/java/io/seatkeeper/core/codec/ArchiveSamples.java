package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.Samples.bytes;
import static io.seatkeeper.core.codec.Samples.list;
import static io.seatkeeper.core.codec.Samples.number;
import static io.seatkeeper.core.codec.Samples.text;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RemoveChartVersion;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Archived;
import io.seatkeeper.core.outcome.Outcome.ChartVersionRemoved;
import io.seatkeeper.core.outcome.Outcome.Unarchived;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** Random commands and outcomes about archives and the removal of chart versions. */
final class ArchiveSamples {
  private ArchiveSamples() {}

  static Map<Class<?>, Function<Random, Command>> commands() {
    Map<Class<?>, Function<Random, Command>> kinds = new LinkedHashMap<>();
    kinds.put(ArchiveGroup.class, random -> new ArchiveGroup(text(random), random.nextLong()));
    kinds.put(
        ArchiveDocuments.class,
        random ->
            new ArchiveDocuments(
                text(random), text(random), list(random, Samples::text), random.nextLong()));
    kinds.put(
        UnarchiveChunk.class,
        random ->
            new UnarchiveChunk(
                text(random),
                random.nextLong(),
                random.nextLong(),
                number(random),
                number(random),
                bytes(random)));
    kinds.put(
        RemoveChartVersion.class,
        random -> new RemoveChartVersion(text(random), text(random), number(random)));
    return kinds;
  }

  static Map<Class<?>, Function<Random, Outcome>> outcomes() {
    Map<Class<?>, Function<Random, Outcome>> kinds = new LinkedHashMap<>();
    kinds.put(Archived.class, random -> new Archived(text(random)));
    kinds.put(Unarchived.class, random -> new Unarchived(text(random)));
    kinds.put(
        ChartVersionRemoved.class, random -> new ChartVersionRemoved(text(random), number(random)));
    return kinds;
  }
}
