package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.codec.ArchiveDecoder.Decoded;
import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.replication.ArchiveDamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's archives of one shard. Safe for concurrent use.
 *
 * <p>A node that applies an archive command without having the file writes it from the content that
 * the engine hands over, at the latest before its next snapshot. Until then, the log has it.
 */
public final class ArchiveStore implements ArchiveDecoder.Storage {
  private static final Logger LOG = LoggerFactory.getLogger(ArchiveStore.class);
  private static final long CACHE_BYTES =
      Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 32);

  private final ArchiveFolder folder;
  private final boolean writable;
  private final CopySource copies;
  private final DecodedCache cache = new DecodedCache(CACHE_BYTES);

  /** By file name. */
  private final Map<String, ArchiveContent> unwritten = new ConcurrentHashMap<>();

  private final Map<String, Archive> damaged = new ConcurrentHashMap<>();

  /** A source of intact copies of damaged files. */
  @FunctionalInterface
  public interface CopySource {
    CopySource NONE = _ -> null;

    /** The verified bytes of a file; null if nobody supplies them. */
    byte @Nullable [] fetch(Archive archive);
  }

  private ArchiveStore(Path auditRoot, boolean writable, CopySource copies) {
    this.folder = new ArchiveFolder(auditRoot);
    this.writable = writable;
    this.copies = copies;
  }

  /** The store of a data directory. */
  public static ArchiveStore open(Path auditRoot, CopySource copies) {
    return new ArchiveStore(auditRoot, true, copies);
  }

  /** The store of a backup. What is archived later stays in memory. */
  public static ArchiveStore readOnly(Path auditRoot) {
    return new ArchiveStore(auditRoot, false, CopySource.NONE);
  }

  ArchiveFolder folder() {
    return folder;
  }

  /** Queues content that the engine has dropped for writing. Does not block. */
  public void enqueueWrite(ArchiveContent content) {
    unwritten.put(ArchiveFolder.fileName(content.archive()), content);
  }

  /** Makes everything durable that was handed to {@link #enqueueWrite}. */
  public synchronized void flush() throws IOException {
    if (!writable || unwritten.isEmpty()) {
      return;
    }
    Map<String, ArchiveContent> batch = Map.copyOf(unwritten);
    for (ArchiveContent content : batch.values()) {
      if (!Files.exists(folder.file(content.archive()))) {
        folder.write(content.archive(), ArchiveCodec.encode(content));
      }
    }
    folder.sync();
    unwritten.keySet().removeAll(batch.keySet());
  }

  /** Writes the file of content that is still in memory, after decoding it once as a check. */
  public void verifyAndWrite(ArchiveContent content) throws IOException {
    byte[] bytes = ArchiveCodec.encode(content);
    var _ = ArchiveCodec.decode(content.archive(), bytes, content.charts());
    write(content.archive(), bytes);
  }

  private synchronized void write(Archive archive, byte[] bytes) throws IOException {
    folder.write(archive, bytes);
    damaged.remove(ArchiveFolder.fileName(archive));
  }

  /** Deletes a file, unless it is needed by now. No flush can skip it in between. */
  synchronized void deleteUnless(String fileName, BooleanSupplier needed) throws IOException {
    if (!needed.getAsBoolean()) {
      folder.delete(fileName);
    }
  }

  /** A part that was loaded before; null if it is not in memory. Does not block. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // a part's name fixes its type
  public <T> @Nullable T cachedPart(Archive archive, String part) {
    return (T) cache.get(DecodedCache.Key.of(archive, part));
  }

  /**
   * @throws ArchiveDamagedException when neither this node nor another has the part
   */
  @Override
  public <T> T load(Archive archive, String part, Function<ArchiveIndex.File, Decoded<T>> decoder) {
    T cachedValue = cachedPart(archive, part);
    if (cachedValue != null) {
      return cachedValue;
    }
    Decoded<T> result = read(archive, decoder);
    cache.put(DecodedCache.Key.of(archive, part), result);
    return result.value();
  }

  /**
   * The verified bytes of a file.
   *
   * @throws ArchiveDamagedException when neither this node nor another has them
   */
  public byte[] readVerifiedBytes(Archive archive) {
    return read(
        archive,
        file -> ArchiveFolder.verifyBytes(archive, file.read(0, Math.toIntExact(file.length()))));
  }

  private <T> T read(Archive archive, Function<ArchiveIndex.File, T> reader) {
    // Before the file is opened: a flush may end in between.
    ArchiveContent content = unwritten.get(ArchiveFolder.fileName(archive));
    try {
      return ArchiveFolder.read(folder.file(archive), reader);
    } catch (IOException | UnreadableException e) {
      byte[] bytes = content == null ? null : ArchiveCodec.encode(content);
      // Known damage is left to the scrubber, so that requests do not wait for peers each time.
      if (bytes == null && markDamaged(archive, e.getMessage())) {
        bytes = repair(archive);
      }
      if (bytes == null) {
        throw new ArchiveDamagedException(archive.name());
      }
      return reader.apply(ArchiveIndex.File.of(bytes));
    }
  }

  /** Whether an archive's file is intact, or about to be written. Marks it if not. */
  public boolean verify(Archive archive) {
    String name = ArchiveFolder.fileName(archive);
    if (unwritten.containsKey(name) || ArchiveFolder.isIntact(folder.file(archive))) {
      damaged.remove(name);
      return true;
    }
    var _ = markDamaged(archive, "it is missing, or does not match its checksums");
    return false;
  }

  /** False if the damage was known. */
  private boolean markDamaged(Archive archive, @Nullable String cause) {
    boolean isNew = damaged.putIfAbsent(ArchiveFolder.fileName(archive), archive) == null;
    if (isNew) {
      LOG.warn(
          "Cannot read {}: {}. Unless another node has a copy, restore the file from a backup.",
          folder.file(archive),
          cause);
    }
    return isNew;
  }

  /** Replaces a file by another node's copy; gives its bytes, or null. */
  byte @Nullable [] repair(Archive archive) {
    byte[] bytes = copies.fetch(archive);
    if (bytes != null) {
      try {
        write(archive, bytes);
        LOG.info("Repaired {} from another node", folder.file(archive));
      } catch (IOException e) {
        LOG.warn("Could not repair {}; will retry: {}", folder.file(archive), e.toString());
      }
    }
    return bytes;
  }

  /** The archives whose files are known to be damaged. Removing one forgets its damage. */
  public Collection<Archive> damagedArchives() {
    return damaged.values();
  }
}
