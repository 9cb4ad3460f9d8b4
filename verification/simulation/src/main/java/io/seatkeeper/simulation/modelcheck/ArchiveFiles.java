package io.seatkeeper.simulation.modelcheck;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.codec.ArchiveDecoder.Decoded;
import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.InvariantBrokenException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Every archive file that the replicas of one shard have written, in memory. */
public final class ArchiveFiles implements ArchiveDecoder.Storage {
  private final Map<Name, byte[]> files = new LinkedHashMap<>();
  private final Map<Part, Object> decoded = new HashMap<>();

  private record Name(String archive, long contentHash) {
    static Name of(Archive archive) {
      return new Name(archive.name(), archive.contentHash());
    }
  }

  private record Part(Name file, String part) {}

  /** Keeps a file. Nodes continue each other's uploads, so all must write the same bytes. */
  void write(ArchiveContent content) {
    byte[] bytes = ArchiveCodec.encode(content);
    byte[] previous = files.putIfAbsent(Name.of(content.archive()), bytes);
    if (previous != null && !Arrays.equals(previous, bytes)) {
      throw new InvariantBrokenException(
          "I6: two files of " + content.archive().name() + " have one hash and other bytes");
    }
  }

  byte @Nullable [] file(String archive, long contentHash) {
    return files.get(new Name(archive, contentHash));
  }

  /** The hash of an archive's newest file but the given one; an unknown hash if there is none. */
  long otherHash(String archive, long contentHash) {
    long other = ~contentHash;
    for (Name name : files.keySet()) {
      if (name.archive().equals(archive) && name.contentHash() != contentHash) {
        other = name.contentHash();
      }
    }
    return other;
  }

  @Override
  @SuppressWarnings("unchecked") // A part always decodes to the same type.
  public <T> T load(Archive archive, String part, Function<ArchiveIndex.File, Decoded<T>> decoder) {
    Name name = Name.of(archive);
    byte[] file = Objects.requireNonNull(files.get(name), "an archive without a file");
    return (T)
        decoded.computeIfAbsent(
            new Part(name, part), _ -> decoder.apply(ArchiveIndex.File.of(file)).value());
  }
}
