package io.seatkeeper.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.backupfile.FullBackupWriter;
import io.seatkeeper.replication.snapshot.SnapshotId;
import io.seatkeeper.replication.storage.StorageException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The manifest of a backup, written last: the cluster, the last entry of each log, and every file
 * with its hash. Its signature therefore covers the whole backup.
 *
 * @param cluster the cluster's id
 * @param incarnation the history its logs tell
 * @param shards how many shards it was founded with
 * @param snapshots the snapshot of each log, by the log's name
 * @param files SHA-256 of every file, hexadecimal, by its path below the backup's root
 */
public record BackupManifest(
    String cluster,
    long incarnation,
    int shards,
    Map<String, SnapshotId> snapshots,
    Map<String, String> files) {
  private static final String NAME = "manifest";
  private static final String FORMAT = "seatkeeper-backup 1";
  private static final Pattern SIGNED = Pattern.compile("(?s)(.*\n)signature ([\\w:+/= ]+)\n");

  public BackupManifest {
    snapshots = Map.copyOf(snapshots);
    files = Map.copyOf(files);
  }

  static Path logFolder(Path root, String group) {
    return root.resolve(group);
  }

  public static Path file(Path root) {
    return root.resolve(NAME);
  }

  /**
   * A manifest's signature.
   *
   * @param hash the SHA-256 of the lines that it must cover
   * @param signature empty if there is none
   */
  public record Signed(String hash, String signature) {}

  /**
   * Completes a backup with this manifest and the files that were written.
   *
   * @param signer returns the signature of a hash, which may be empty
   */
  BackupManifest write(FullBackupWriter target, UnaryOperator<String> signer) throws IOException {
    BackupManifest manifest =
        new BackupManifest(cluster, incarnation, shards, snapshots, target.hashes());
    String lines = manifest.toText();
    String signature = signer.apply(sha256(lines));
    String text = signature.isEmpty() ? lines : lines + "signature " + signature + "\n";
    target.finish(file(target.root()), (text + "check " + sha256(text) + "\n").getBytes(UTF_8));
    return manifest;
  }

  /** Only the last line counts as a signature, so that no line can be added after it. */
  public static Signed readSignature(Path root) throws IOException {
    String text = readText(root);
    Matcher matcher = SIGNED.matcher(text);
    return matcher.matches()
        ? new Signed(sha256(matcher.group(1)), matcher.group(2))
        : new Signed(sha256(text), "");
  }

  /** Throws a {@link StorageException} unless a folder has a manifest, which may be encrypted. */
  public static void requireIn(Path root) {
    if (!Files.isRegularFile(file(root))) {
      throw new StorageException(
          root + " is not a complete backup: it has no manifest. Use a backup that finished.");
    }
  }

  /** The manifest's lines without their checksum. */
  private static String readText(Path root) throws IOException {
    requireIn(root);
    Path file = file(root);
    String text = new String(Files.readAllBytes(file), UTF_8);
    int check = text.lastIndexOf("check ");
    if (check < 0
        || !text.substring(check).strip().equals("check " + sha256(text.substring(0, check)))) {
      throw new StorageException(
          file + " is damaged: its checksum does not match. Use another backup.");
    }
    return text.substring(0, check);
  }

  /**
   * Reads the manifest and verifies every file against it.
   *
   * @throws StorageException naming a missing, changed or extra file
   */
  public static BackupManifest readAndVerify(Path root) throws IOException {
    BackupManifest manifest = parse(file(root), readText(root));
    Map<String, String> hashes = hashFiles(root);
    for (Map.Entry<String, String> entry : manifest.files().entrySet()) {
      String hash = hashes.remove(entry.getKey());
      if (hash == null || !hash.equals(entry.getValue())) {
        throw new StorageException(
            root.resolve(entry.getKey())
                + (hash == null ? " is missing" : " differs from what was backed up")
                + ": the backup is damaged or mixed with another. Use an intact backup.");
      }
    }
    if (!hashes.isEmpty()) {
      throw new StorageException(
          root.resolve(hashes.keySet().iterator().next())
              + " does not belong to the backup: it is mixed with another. Use an intact backup.");
    }
    return manifest;
  }

  private String toText() {
    List<String> lines = new ArrayList<>();
    lines.add(FORMAT);
    lines.add("cluster " + cluster);
    lines.add("incarnation " + Long.toHexString(incarnation));
    lines.add("shards " + shards);
    new TreeMap<>(snapshots)
        .forEach((group, snapshot) -> lines.add("log " + group + " " + snapshot.fileName()));
    new TreeMap<>(files).forEach((path, hash) -> lines.add("file " + hash + " " + path));
    return String.join("\n", lines) + "\n";
  }

  private static BackupManifest parse(Path file, String text) {
    List<String> lines = text.lines().toList();
    Map<String, String> fields = new TreeMap<>();
    Map<String, SnapshotId> snapshots = new TreeMap<>();
    Map<String, String> files = new TreeMap<>();
    if (!lines.getFirst().equals(FORMAT)) {
      throw new StorageException(
          file + " has a format that this build does not support: " + lines.getFirst() + ".");
    }
    for (String line : lines.subList(1, lines.size())) {
      String[] words = line.split(" ", 3);
      switch (words[0]) {
        case "log" -> snapshots.put(words[1], SnapshotId.ofFileName(words[2]).orElseThrow());
        case "file" -> files.put(words[2], words[1]);
        default -> fields.put(words[0], words[1]);
      }
    }
    return new BackupManifest(
        fields.getOrDefault("cluster", ""),
        Long.parseLong(fields.getOrDefault("incarnation", "0"), 16),
        Integer.parseInt(fields.getOrDefault("shards", "1")),
        snapshots,
        files);
  }

  private static Map<String, String> hashFiles(Path root) throws IOException {
    Map<String, String> hashes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String path = root.relativize(file).toString();
        if (!path.equals(NAME)) {
          hashes.put(path, sha256(file));
        }
      }
    }
    return hashes;
  }

  private static String sha256(Path file) throws IOException {
    MessageDigest digest = BackupKeys.newDigest();
    Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static String sha256(String text) {
    return HexFormat.of().formatHex(BackupKeys.newDigest().digest(text.getBytes(UTF_8)));
  }
}
