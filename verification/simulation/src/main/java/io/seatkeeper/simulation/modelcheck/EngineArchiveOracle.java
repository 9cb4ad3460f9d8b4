package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.simulation.rule.ArchiveOracle;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Takes content hashes from an engine, and bytes from the files that it wrote. */
record EngineArchiveOracle(SeatEngine engine, ArchiveFiles files) implements ArchiveOracle {
  @Override
  public ArchiveCommand fillPlaceholders(ArchiveCommand command) {
    boolean stale = command.contentHash() == STALE_HASH;
    Archive current = stale || command.contentHash() == CURRENT_HASH ? summary(command) : null;
    if (current == null) {
      return command;
    }
    long hash =
        stale ? files.otherHash(current.name(), current.contentHash()) : current.contentHash();
    return switch (command) {
      case Drop drop -> drop.withContentHash(hash);
      case UnarchiveChunk chunk ->
          new UnarchiveChunk(
              chunk.archive(),
              hash,
              chunk.upload(),
              chunk.chunk(),
              chunk.chunks(),
              chunkBytes(chunk, files.file(chunk.archive(), hash)));
    };
  }

  private static Bytes chunkBytes(UnarchiveChunk chunk, byte @Nullable [] file) {
    if (file == null
        || chunk.bytes().length() == 0
        || chunk.chunk() < 0
        || chunk.chunk() >= chunk.chunks()) {
      return chunk.bytes();
    }
    byte[] part =
        Arrays.copyOfRange(
            file,
            file.length * chunk.chunk() / chunk.chunks(),
            file.length * (chunk.chunk() + 1) / chunk.chunks());
    byte damage = chunk.bytes().toArray()[0];
    part[Math.floorMod(chunk.upload(), part.length)] ^= damage;
    return Bytes.copyOf(part);
  }

  /** Without content there is no hash. The model's own rule must then reject the command. */
  @Override
  public boolean hasCurrentHash(Drop command) {
    Archive current = summary(command);
    return current == null || current.contentHash() == command.contentHash();
  }

  @Override
  public boolean matchesFile(String archive, long contentHash, byte[] bytes) {
    return Arrays.equals(files.file(archive, contentHash), bytes);
  }

  /** The archive that exists, or that the command would make. */
  private @Nullable Archive summary(ArchiveCommand command) {
    ArchiveContent content = command instanceof Drop drop ? engine.archiveContent(drop) : null;
    return content == null ? engine.view().indexes().archive(command.archive()) : content.archive();
  }
}
