package io.seatkeeper.replication.backupfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.seatkeeper.replication.storage.DurableFiles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signatures of one file of a continuous backup. Each line has the start, the end and the
 * SHA-256 of a range of stored bytes, and a signature of these and of the file's path.
 *
 * <p>Lines are only appended, and are durable before their bytes appear in the file. So a file that
 * is read first and its signatures afterwards never has unsigned bytes, even after a crash.
 *
 * @param root the folder that has the clusters' folders
 * @param file the signed file, below a cluster's, a node's and a log's folder
 */
public record SignatureFile(Path root, Path file) {
  /** The folder in a log's folder that has the signatures, under the paths of their files. */
  public static final String FOLDER = "signatures";

  /** The rejection of a file that is as it was signed, but goes on. */
  public static final String UNSIGNED_END = "has an end that is not signed";

  private static final int LOG_DEPTH = 3;
  private static final Pattern LINE = Pattern.compile("((\\d{1,18}) (\\d{1,18}) (\\S+)) (.+)");

  /** The bytes from {@code start} up to, but without, {@code end}. */
  public record Range(long start, long end) {}

  /**
   * What the signatures say about a file.
   *
   * @param intact the ranges that are as they were signed, in order, and joined where they touch
   * @param complete the length without a last range of which only a part has been written
   * @param signedLength the end of the last range that was signed, intact or not
   * @param signers the keys that have signed all intact ranges
   * @param rejection why the other bytes do not count, as the end of a sentence
   */
  public record Verdict(
      List<Range> intact, long complete, long signedLength, Set<String> signers, String rejection) {
    /** The length of the intact start of the file. */
    public long intactLength() {
      return intact.isEmpty() || intact.getFirst().start > 0 ? 0 : intact.getFirst().end;
    }
  }

  public Path path() {
    Path name = root.relativize(file);
    return root.resolve(name.subpath(0, LOG_DEPTH))
        .resolve(FOLDER)
        .resolve(name.subpath(LOG_DEPTH, name.getNameCount()));
  }

  /** Signs bytes durably. The digest must be of what was written: the storage is not trusted. */
  public void append(BackupKeys keys, Range range, byte[] digest) throws IOException {
    String claim = range.start + " " + range.end + " " + Base64.getEncoder().encodeToString(digest);
    // The line break comes first, so that it also ends a line that a crash has cut short.
    String line = "\n" + claim + " " + keys.sign(statement(claim));
    boolean isNew = !Files.exists(path());
    try (FileChannel channel = FileChannel.open(path(), CREATE, APPEND, NOFOLLOW_LINKS)) {
      DurableFiles.writeFully(channel, ByteBuffer.wrap(line.getBytes(ISO_8859_1)));
      channel.force(true);
    }
    if (isNew) {
      DurableFiles.syncDirectory(Objects.requireNonNull(path().getParent()));
    }
  }

  private String statement(String claim) {
    return "file " + claim + " " + root.relativize(file).toString().replace(File.separator, "/");
  }

  /**
   * Checks the file's content.
   *
   * @param copy has that content; whoever goes on to use it must keep it where nobody can change it
   */
  public Verdict verify(BackupKeys keys, Path copy) throws IOException {
    List<Range> intactRanges = new ArrayList<>();
    Set<String> signers = keys.ids();
    String signature = "";
    try (FileChannel content = FileChannel.open(copy);
        BufferedReader lines = openLines()) {
      long size = content.size();
      long complete = size;
      long signedLength = 0;
      for (String text = lines.readLine(); text != null; text = lines.readLine()) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
          continue;
        }
        signature = line.group(5);
        Range range = new Range(Long.parseLong(line.group(2)), Long.parseLong(line.group(3)));
        long intactEnd = intactRanges.isEmpty() ? -1 : intactRanges.getLast().end;
        Set<String> ids = keys.signers(statement(line.group(1)), signature);
        if (ids.isEmpty() || range.end <= intactEnd) {
          continue;
        }
        signedLength = Math.max(signedLength, range.end);
        if (range.end > size) {
          complete = Math.min(complete, range.start);
        } else if (digestOf(content, range).equals(line.group(4))) {
          signers.retainAll(ids);
          intactRanges.add(
              range.start <= intactEnd
                  ? new Range(intactRanges.removeLast().start, range.end)
                  : range);
        }
      }
      String rejection =
          intactRanges.equals(List.of(new Range(0, signedLength)))
              ? UNSIGNED_END
              : keys.rejectionOf(signature);
      return new Verdict(intactRanges, complete, signedLength, signers, rejection);
    }
  }

  private BufferedReader openLines() throws IOException {
    return Files.isRegularFile(path())
        ? Files.newBufferedReader(path(), ISO_8859_1)
        : new BufferedReader(Reader.nullReader());
  }

  private static String digestOf(FileChannel content, Range range) throws IOException {
    MessageDigest digest = BackupKeys.newDigest();
    ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(64 * 1024, range.end - range.start));
    for (long at = range.start; at < range.end; at += buffer.limit()) {
      buffer.clear().limit((int) Math.min(buffer.capacity(), range.end - at));
      if (content.read(buffer, at) < 0) {
        break;
      }
      digest.update(buffer.flip());
    }
    return Base64.getEncoder().encodeToString(digest.digest());
  }
}
