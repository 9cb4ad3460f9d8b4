package io.seatkeeper.systemtests.releases;

import io.seatkeeper.testsupport.Repository;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The unpacked files that a release has left of one installation. {@code
 * verification/releases/README.md} describes them.
 */
record SavedInstallation(Path folder) {
  static final String DATA = "data";
  static final String FULL_BACKUP = "full-backup";
  static final String CONTINUOUS_BACKUP = "continuous-backup";
  static final String QUARANTINED_DATA = "quarantined-data";
  static final String RESTORED_DATA = "restored-data";

  static final String STRIPE_SECRET = "sk_live_fake";
  static final String STRIPE_PUBLISHABLE = "pk_live_fake";
  static final String STRIPE_WEBHOOK = "whsec_fake";
  static final String PAGES = "https://tickets.example";

  /**
   * What the files do not say about themselves.
   *
   * @param version the release's newest feature version
   * @param savedAt a time after everything in the files
   * @param restorePoint precedes {@link Season#sellAfterTheRestorePoint}
   * @param held the keys, tokens and references that people and programs hold
   * @param stripe the payments and refunds in the organiser's Stripe account
   */
  record Manifest(
      int version, Instant savedAt, Instant restorePoint, JsonObject held, JsonObject stripe) {}

  static Path zipOf(String release, Layout layout) {
    return Repository.path("verification/releases").resolve(release).resolve(layout.fileName());
  }

  static SavedInstallation unpack(String release, Layout layout, Path folder) throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(zipOf(release, layout))) {
      copy(zip.getPath("/"), folder);
    }
    return new SavedInstallation(folder);
  }

  /** The target appears only once it is complete, because nothing replaces it afterwards. */
  void pack(Path target) throws IOException {
    Path unfinished = Files.createDirectories(target.resolveSibling("")).resolve("unfinished.zip");
    Files.deleteIfExists(unfinished);
    try (FileSystem zip = FileSystems.newFileSystem(unfinished, Map.of("create", true))) {
      copy(folder, zip.getPath("/"));
    }
    Files.move(unfinished, target);
  }

  /** Copies a folder, also between file systems. */
  static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.sorted().toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }

  Path part(NodePlan node, String part) {
    return folder.resolve(node.name()).resolve(part);
  }

  /** The private key of the backups, if they are encrypted. */
  Path backupKey() {
    return folder.resolve("backup.key");
  }

  void write(Manifest manifest) throws IOException {
    Files.writeString(
        folder.resolve("manifest.json"),
        JsonObject.of(
                "version", manifest.version(),
                "savedAt", manifest.savedAt().toString(),
                "restorePoint", manifest.restorePoint().toString(),
                "held", manifest.held(),
                "stripe", manifest.stripe())
            .encode());
  }

  void write(String part, List<Read> reads) throws IOException {
    Files.write(readsOf(part), reads.stream().map(Read::line).toList());
  }

  /** The release has sold on after its own restore, so that part has other reads than the rest. */
  private Path readsOf(String part) {
    return folder.resolve(part.equals(RESTORED_DATA) ? "restored-reads.jsonl" : "reads.jsonl");
  }

  Manifest manifest() throws IOException {
    JsonObject json = new JsonObject(Files.readString(folder.resolve("manifest.json")));
    return new Manifest(
        json.getInteger("version"),
        Instant.parse(json.getString("savedAt")),
        Instant.parse(json.getString("restorePoint")),
        json.getJsonObject("held"),
        json.getJsonObject("stripe"));
  }

  List<Read> reads(String part) throws IOException {
    return Files.readAllLines(readsOf(part)).stream().map(Read::parse).toList();
  }
}
