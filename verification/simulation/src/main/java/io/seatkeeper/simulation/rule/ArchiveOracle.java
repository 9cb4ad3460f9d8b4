package io.seatkeeper.simulation.rule;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Request;
import java.util.Arrays;

/**
 * Knows the two things about archives that the model and the workload cannot compute: content
 * hashes and the bytes of files.
 *
 * <p>The workload writes placeholders for both. A chunk with a placeholder hash has one byte, which
 * is zero for the right part of the file and anything else for a damaged one.
 */
public interface ArchiveOracle {
  /** Stands for the hash that the content has now. */
  long CURRENT_HASH = 0;

  /** Stands for a hash that the content had before it last changed. */
  long STALE_HASH = -1;

  /** For a model without an engine: placeholders stay, and mean what they stand for. */
  ArchiveOracle PLACEHOLDERS =
      new ArchiveOracle() {
        @Override
        public ArchiveCommand fillPlaceholders(ArchiveCommand command) {
          return command;
        }

        @Override
        public boolean hasCurrentHash(Drop command) {
          return command.contentHash() == CURRENT_HASH;
        }

        @Override
        public boolean matchesFile(String archive, long contentHash, byte[] bytes) {
          return Arrays.equals(bytes, new byte[bytes.length]);
        }
      };

  /** The command with real values for its placeholders. */
  ArchiveCommand fillPlaceholders(ArchiveCommand command);

  /** The same for any request. */
  default Request fillPlaceholders(Request request) {
    return request.command() instanceof ArchiveCommand command
        ? new Request(fillPlaceholders(command), request.key(), request.by())
        : request;
  }

  /** Whether the command that the engine has just applied stated the hash of its content. */
  boolean hasCurrentHash(Drop command);

  /** Whether some bytes are an archive's file. */
  boolean matchesFile(String archive, long contentHash, byte[] bytes);
}
