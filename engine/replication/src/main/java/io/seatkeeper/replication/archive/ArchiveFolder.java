package io.seatkeeper.replication.archive;

import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.replication.storage.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The folder with a shard's archive files. It is below the audit logs, so it is copied with them:
 * to joining nodes and into backups. A file is named after its archive and content hash, and never
 * changes.
 */
public final class ArchiveFolder {
  private static final String NAME = "archive";
  private static final String SEPARATOR = "~";
  private static final Pattern FILE = Pattern.compile(".+~([0-9a-f]{16})");

  private final Path root;

  /** Outside the folder that is copied. */
  private final Path unfinished;

  public ArchiveFolder(Path auditRoot) {
    this.root = auditRoot.resolve(NAME);
    this.unfinished = auditRoot.resolveSibling(NAME + ".unfinished");
  }

  static String fileName(Archive archive) {
    return archive.name().replace("/", SEPARATOR)
        + SEPARATOR
        + HexFormat.of().toHexDigits(archive.contentHash());
  }

  static String archiveOf(String fileName) {
    return fileName.substring(0, fileName.lastIndexOf(SEPARATOR)).replace(SEPARATOR, "/");
  }

  /** The path of an archive's file below the audit logs. */
  static String relativePath(Archive archive) {
    return NAME + "/" + fileName(archive);
  }

  Path file(Archive archive) {
    return root.resolve(fileName(archive));
  }

  public boolean contains(Path file) {
    return file.startsWith(root);
  }

  Set<String> list() throws IOException {
    return DurableFiles.list(root).stream()
        .map(file -> String.valueOf(file.getFileName()))
        .filter(FILE.asMatchPredicate())
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Not through a channel, which an interrupt would close as if the file were damaged. */
  static <T> T read(Path file, Function<ArchiveIndex.File, T> reader) throws IOException {
    try (RandomAccessFile input = new RandomAccessFile(file.toFile(), "r")) {
      return reader.apply(new OpenFile(input, input.length()));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private record OpenFile(RandomAccessFile file, long length) implements ArchiveIndex.File {
    @Override
    public byte[] read(long position, int count) {
      try {
        byte[] bytes = new byte[count];
        file.seek(position);
        file.readFully(bytes);
        return bytes;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Whether a file can be read, matches its checksums and has the content that its name states. */
  public static boolean isIntact(Path file) {
    Matcher name = FILE.matcher(String.valueOf(file.getFileName()));
    try {
      return name.matches()
          && read(
              file,
              bytes -> {
                long hash = HexFormat.fromHexDigitsToLong(name.group(1));
                ArchiveIndex.read(bytes, archiveOf(name.group()), hash).verify(bytes);
                return true;
              });
    } catch (IOException | UnreadableException _) {
      return false;
    }
  }

  /**
   * Checks the bytes of a whole file.
   *
   * @throws UnreadableException when they are damaged, or another archive's
   */
  static byte[] verifyBytes(Archive archive, byte[] bytes) {
    ArchiveIndex.File file = ArchiveIndex.File.of(bytes);
    ArchiveIndex.read(file, archive.name(), archive.contentHash()).verify(file);
    return bytes;
  }

  /** Writes a file durably, or not at all. One thread at a time. */
  void write(Archive archive, byte[] bytes) throws IOException {
    try {
      DurableFiles.createDirectory(root);
      Files.write(unfinished, bytes);
      DurableFiles.syncFile(unfinished);
      DurableFiles.rename(unfinished, file(archive));
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** Makes the names durable, also those that an earlier process has written. */
  void sync() throws IOException {
    DurableFiles.syncDirectory(root);
  }

  void delete(String fileName) throws IOException {
    Files.deleteIfExists(root.resolve(fileName));
  }
}
